/** Names and schemas of the kinds. GENERATED from crds/manifests by `make generate`. */
import type { Schema } from '../schema.ts';
import type { Kind } from './types.ts';

export const API_VERSION = 'crossdock.dev/v1alpha1';
export const NAMES: Record<Kind, { plural: string; singular: string; shortNames: string[] }> = {
  "Broker": {
    "plural": "brokers",
    "singular": "broker",
    "shortNames": [
      "brk"
    ]
  },
  "Organization": {
    "plural": "organizations",
    "singular": "organization",
    "shortNames": [
      "org"
    ]
  },
  "PartnerProfile": {
    "plural": "partnerprofiles",
    "singular": "partnerprofile",
    "shortNames": [
      "pprof"
    ]
  },
  "Partner": {
    "plural": "partners",
    "singular": "partner",
    "shortNames": [
      "ptn"
    ]
  },
  "Connector": {
    "plural": "connectors",
    "singular": "connector",
    "shortNames": [
      "conn"
    ]
  },
  "DocumentType": {
    "plural": "documenttypes",
    "singular": "documenttype",
    "shortNames": [
      "doct"
    ]
  },
  "ReferenceTable": {
    "plural": "referencetables",
    "singular": "referencetable",
    "shortNames": [
      "rtab"
    ]
  },
  "Mapping": {
    "plural": "mappings",
    "singular": "mapping",
    "shortNames": [
      "map"
    ]
  },
  "Integration": {
    "plural": "integrations",
    "singular": "integration",
    "shortNames": [
      "intg"
    ]
  },
  "BusinessProcess": {
    "plural": "businessprocesses",
    "singular": "businessprocess",
    "shortNames": [
      "bproc"
    ]
  },
  "SLAPolicy": {
    "plural": "slapolicies",
    "singular": "slapolicy",
    "shortNames": [
      "sla"
    ]
  },
  "RuntimePool": {
    "plural": "runtimepools",
    "singular": "runtimepool",
    "shortNames": [
      "rpool"
    ]
  },
  "Hold": {
    "plural": "holds",
    "singular": "hold",
    "shortNames": [
      "hld"
    ]
  },
  "Replay": {
    "plural": "replays",
    "singular": "replay",
    "shortNames": [
      "rpl"
    ]
  }
};
export const KINDS = Object.keys(NAMES) as Kind[];
/** The schema of each whole object, as in its manifest, but without the status, which only the operator writes. */
export const SCHEMAS: Record<Kind, Schema> = {
  "Broker": {
    "type": "object",
    "description": "A RabbitMQ that carries the documents of a namespace. The Broker named `default` is used where an Integration names none.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Broker`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "How to reach the broker, and what happens to its data on deletion.",
        "required": [
          "connection"
        ],
        "x-kubernetes-validations": [
          {
            "rule": "has(self.virtualHost) == has(oldSelf.virtualHost) && (!has(self.virtualHost) || self.virtualHost == oldSelf.virtualHost)",
            "message": "virtualHost is immutable, because queues cannot move: create another Broker and drain this one"
          },
          {
            "rule": "!has(self.virtualHost) || !has(self.allowedNamespaces) || self.allowedNamespaces.from == 'Same'",
            "message": "a Broker with a fixed virtualHost serves its own namespace only: remove allowedNamespaces or virtualHost"
          }
        ],
        "properties": {
          "connection": {
            "type": "object",
            "description": "How to reach the broker. Exactly one of secretRef and rabbitmqClusterRef.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.secretRef) != has(self.rabbitmqClusterRef)",
                "message": "connection needs exactly one of secretRef, rabbitmqClusterRef"
              }
            ],
            "properties": {
              "secretRef": {
                "type": "object",
                "description": "Secret with the keys `uri` (`amqp://user:password@host:port` or `amqps://…`), `managementUri` (`http://user:password@host:port` or\n`https://…`) and, for a private CA, `ca.crt` (PEM). The user needs the administrator tag to create virtual hosts and users.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the Secret in this namespace."
                  }
                }
              },
              "rabbitmqClusterRef": {
                "type": "object",
                "description": "RabbitmqCluster of the RabbitMQ cluster operator. Its status names the Secret of the default user. With TLS, the CA in `ca.crt` of the\nSecret `spec.tls.secretName` is trusted.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the RabbitmqCluster."
                  },
                  "namespace": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Namespace of the RabbitmqCluster. One in another namespace must allow this one in its annotation `rabbitmq.com/topology-allowed-namespaces`. Default: this namespace."
                  }
                }
              }
            }
          },
          "virtualHost": {
            "type": "string",
            "minLength": 1,
            "maxLength": 127,
            "pattern": "^[A-Za-z0-9._/-]+$",
            "description": "Fixed virtual host. If set, this Broker serves only its own namespace, and no other namespace may use the virtual host. Immutable. Default:\none virtual host per namespace, `crossdock.<namespace>`."
          },
          "deletionPolicy": {
            "type": "string",
            "enum": [
              "Retain",
              "Delete"
            ],
            "description": "What happens to the virtual host and queues when the Broker is deleted. Retain: they are kept. Delete: they are deleted, except for queues\nthat still hold messages, which are listed in an event. Default: Retain."
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Namespaces that may use this Broker; each gets its own virtual host and user. A namespace already served by another shared Broker stays there until its Integrations reference this one. Default: this namespace only.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "Organization": {
    "type": "object",
    "description": "An Organization describes our own company: the identifiers by which partners address us and which mark us as the sender of outbound documents. One per namespace.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Organization`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Our name, identifiers and calendar.",
        "required": [
          "identifiers"
        ],
        "properties": {
          "displayName": {
            "type": "string",
            "minLength": 1,
            "maxLength": 128,
            "description": "Human-readable name. Default: metadata.name."
          },
          "calendar": {
            "type": "object",
            "description": "Our working hours, used by objectives with `calendar: Organization` and for partners without a calendar. Requires timeZone and workingHours.",
            "properties": {
              "timeZone": {
                "type": "string",
                "minLength": 1,
                "maxLength": 64,
                "pattern": "^[A-Za-z][A-Za-z0-9_+/-]*$",
                "description": "Time zone of the IANA database, e.g. `Europe/Berlin`."
              },
              "workingHours": {
                "type": "array",
                "minItems": 1,
                "maxItems": 14,
                "description": "Shifts. Overlapping time counts once.",
                "x-kubernetes-list-type": "atomic",
                "items": {
                  "type": "object",
                  "description": "One shift, on each of its days.",
                  "required": [
                    "days",
                    "from",
                    "to"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "self.from != self.to",
                      "message": "a shift cannot start and end at the same time: write from \"00:00\" to \"24:00\" for a whole day"
                    }
                  ],
                  "properties": {
                    "days": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 7,
                      "description": "Days on which the shift begins.",
                      "x-kubernetes-list-type": "set",
                      "items": {
                        "type": "string",
                        "enum": [
                          "Mon",
                          "Tue",
                          "Wed",
                          "Thu",
                          "Fri",
                          "Sat",
                          "Sun"
                        ],
                        "description": "Day of the week."
                      }
                    },
                    "from": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                      "description": "Local time at which the shift begins, quoted: `\"08:00\"`."
                    },
                    "to": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$",
                      "description": "Local time at which the shift ends, quoted. A time earlier than `from` is on the next day, as for a night shift."
                    }
                  }
                }
              },
              "holidays": {
                "type": "object",
                "description": "Days on which no shift begins.",
                "x-kubernetes-validations": [
                  {
                    "rule": "!has(self.region) || has(self.country)",
                    "message": "region needs a country: add country"
                  }
                ],
                "properties": {
                  "country": {
                    "type": "string",
                    "maxLength": 2,
                    "pattern": "^[A-Z]{2}$",
                    "description": "Public holidays of this country, ISO 3166, e.g. `DE`."
                  },
                  "region": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 8,
                    "pattern": "^[A-Z0-9]+$",
                    "description": "Adds the public holidays of this region: the part of its ISO 3166-2 code after the dash, e.g. `BY` for `DE-BY`."
                  },
                  "dates": {
                    "type": "array",
                    "maxItems": 128,
                    "description": "Additional days off, e.g. a plant shutdown.",
                    "x-kubernetes-list-type": "set",
                    "items": {
                      "type": "string",
                      "maxLength": 10,
                      "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$",
                      "description": "Date, e.g. `2026-12-24`."
                    }
                  }
                }
              },
              "cutOff": {
                "type": "string",
                "maxLength": 5,
                "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                "description": "A clock that would start at or after this local time starts on the next day. Default: none."
              }
            }
          },
          "identifiers": {
            "type": "array",
            "minItems": 1,
            "maxItems": 32,
            "description": "Our identifiers. Outbound X12 carries the X12 identifier with the matching usage.",
            "items": {
              "type": "object",
              "description": "One identifier.",
              "required": [
                "scheme",
                "value"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "(self.scheme == 'System') == has(self.system)",
                  "message": "system is required with scheme System, and not allowed otherwise"
                },
                {
                  "rule": "self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)",
                  "message": "scheme X12 needs the ISA qualifier of two characters, e.g. ZZ"
                },
                {
                  "rule": "self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)",
                  "message": "qualifier is only allowed with the schemes X12 and EDIFACT"
                },
                {
                  "rule": "self.scheme != 'X12' || self.value.size() <= 15",
                  "message": "an X12 interchange id has at most 15 characters"
                },
                {
                  "rule": "self.scheme != 'GLN' || self.value.matches('^[0-9]{13}$')",
                  "message": "a GLN has 13 digits"
                },
                {
                  "rule": "self.scheme != 'DUNS' || self.value.matches('^[0-9]{9}$')",
                  "message": "a DUNS number has 9 digits"
                }
              ],
              "properties": {
                "scheme": {
                  "type": "string",
                  "enum": [
                    "GLN",
                    "X12",
                    "EDIFACT",
                    "DUNS",
                    "System"
                  ],
                  "description": "Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems."
                },
                "qualifier": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4,
                  "pattern": "^[A-Z0-9]+$",
                  "description": "X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional."
                },
                "system": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                  "description": "Scheme System only: name of our own system whose number this is, e.g. `erp`."
                },
                "value": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 64,
                  "pattern": "^[!-~]([ -~]*[!-~])?$",
                  "description": "The identifier, quoted and without padding. Leading zeros are significant."
                },
                "usage": {
                  "type": "string",
                  "enum": [
                    "Production",
                    "Test"
                  ],
                  "description": "Whether interchanges with this identifier are for production or tests. Default: Production."
                }
              }
            }
          }
        }
      }
    }
  },
  "PartnerProfile": {
    "type": "object",
    "description": "A PartnerProfile holds terms that many partners share. A Partner that references it can override it field by field; `crossdock render` shows the result.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `PartnerProfile`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Terms for each Partner that references this profile, unless the Partner overrides them.",
        "properties": {
          "x12": {
            "type": "object",
            "description": "How X12 interchanges are read and written.",
            "properties": {
              "version": {
                "type": "string",
                "pattern": "^00[3-8][0-9]{3}$",
                "maxLength": 6,
                "description": "Version of the transactions, six digits, quoted. Default: `004010`."
              },
              "envelopeErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How wrong counts or control numbers in trailers (SE, GE, IEA) are handled. Reject: the interchange is rejected. Warn: its documents pass\nwith a warning in their journal. Accept: they pass. Default: Warn."
              },
              "segmentErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How unknown, out-of-order or excess segments are handled. Reject: the transaction is rejected. Warn: its document passes with a warning in\nits journal. Accept: it passes. A line item that does not fit the structure, or a second beginning segment (BEG, BSN), always rejects it.\nDefault: Warn."
              },
              "lineLength": {
                "type": "integer",
                "format": "int32",
                "minimum": 40,
                "maximum": 32760,
                "description": "Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF, e.g. as a delimiter, is not wrapped. If unset, nothing is wrapped."
              },
              "delimiters": {
                "type": "object",
                "description": "Delimiters of outbound interchanges. Inbound interchanges declare their own.",
                "x-kubernetes-validations": [
                  {
                    "rule": "(!has(self.element) || !has(self.segment) || self.element != self.segment) && (!has(self.element) || !has(self.component) || self.element != self.component) &&\n(!has(self.element) || !has(self.repetition) || self.element != self.repetition) && (!has(self.segment) || !has(self.component) || self.segment != self.component) &&\n(!has(self.segment) || !has(self.repetition) || self.segment != self.repetition) && (!has(self.component) || !has(self.repetition) || self.component != self.repetition)",
                    "message": "delimiters must differ from each other"
                  }
                ],
                "properties": {
                  "element": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between elements. Default: `*`."
                  },
                  "segment": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "After each segment. Default: `~`."
                  },
                  "component": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between components of an element. Default: `>`."
                  },
                  "repetition": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between repetitions of an element, from version 004020 on. Default: `^`."
                  }
                }
              },
              "encoding": {
                "type": "string",
                "maxLength": 12,
                "pattern": "^(UTF-8|ISO-8859-1|Windows-1252)$",
                "description": "Character set of outbound interchanges: `UTF-8`, `ISO-8859-1`, `Windows-1252`. That of inbound ones is detected. Default: UTF-8."
              }
            }
          },
          "edifact": {
            "type": "object",
            "description": "How EDIFACT interchanges are read and written.",
            "properties": {
              "directory": {
                "type": "string",
                "pattern": "^D\\.[0-9]{2}[A-Z]$",
                "maxLength": 5,
                "description": "Directory of outbound messages: `D.96A` (EANCOM 1997) or `D.01B` (EANCOM 2002). Inbound messages declare their own. Default: `D.96A`."
              },
              "lineLength": {
                "type": "integer",
                "format": "int32",
                "minimum": 40,
                "maximum": 32760,
                "description": "Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF is not wrapped. If unset, nothing is wrapped."
              },
              "syntax": {
                "type": "string",
                "pattern": "^UNO[A-LWY]:[1-4]$",
                "maxLength": 6,
                "description": "Syntax identifier and version of outbound interchanges, which determine the character set: `UNOA:1`, `UNOC:3` (ISO 8859-1), `UNOY:4` (UTF-8). A CONTRL uses the syntax of the interchange that it answers, if possible. Default: `UNOC:3`."
              },
              "envelopeErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How wrong counts or references in trailers (UNT, UNE, UNZ) are handled. Reject: the message or interchange is rejected. Warn: its documents\npass with a warning in their journal. Accept: they pass. If messages may be missing (no UNZ, or its count is too high), Warn and Accept pass\nthose present with a warning, and a CONTRL requests the interchange again. Default: Warn."
              },
              "segmentErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How unknown, out-of-order or excess segments are handled. Reject: the message is rejected. Warn: its document passes with a warning in its\njournal. Accept: it passes. A line item that does not fit the structure, or a second BGM, always rejects it. Default: Warn."
              }
            }
          },
          "acknowledgments": {
            "type": "object",
            "description": "Acknowledgments between us and the partner.",
            "properties": {
              "send": {
                "type": "string",
                "enum": [
                  "None",
                  "Functional"
                ],
                "description": "Acknowledgment sent for an inbound interchange. Functional: a 997 per X12 group (or a 999, see `x12`), a CONTRL per EDIFACT interchange, and a TA1 for an X12 interchange that is rejected as a whole. Default: None."
              },
              "interchange": {
                "type": "string",
                "enum": [
                  "None",
                  "Errors",
                  "All"
                ],
                "description": "Which X12 interchanges get a TA1. Errors: only rejected ones. All: every one. An interchange that requests a TA1 in ISA14 always gets one. Default: None."
              },
              "x12": {
                "type": "string",
                "maxLength": 3,
                "pattern": "^99[79]$",
                "description": "Which transaction acknowledges groups of X12, `997` or `999`, quoted. Default: `999` for versions from 005010 on, else `997`."
              },
              "expectWithin": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Time within which the partner must acknowledge outbound X12 or EDIFACT, e.g. `24h`. After that, the acknowledgment is overdue. Default: none is expected."
              }
            }
          },
          "calendar": {
            "type": "object",
            "description": "Working hours of the partners with this profile, used by SLAPolicies with `clock: WorkingTime`. A Partner can override the calendar field by field.",
            "properties": {
              "timeZone": {
                "type": "string",
                "minLength": 1,
                "maxLength": 64,
                "pattern": "^[A-Za-z][A-Za-z0-9_+/-]*$",
                "description": "Time zone of the IANA database, e.g. `Europe/Berlin`."
              },
              "workingHours": {
                "type": "array",
                "minItems": 1,
                "maxItems": 14,
                "description": "Shifts. Overlapping time counts once.",
                "x-kubernetes-list-type": "atomic",
                "items": {
                  "type": "object",
                  "description": "One shift, on each of its days.",
                  "required": [
                    "days",
                    "from",
                    "to"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "self.from != self.to",
                      "message": "a shift cannot start and end at the same time: write from \"00:00\" to \"24:00\" for a whole day"
                    }
                  ],
                  "properties": {
                    "days": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 7,
                      "description": "Days on which the shift begins.",
                      "x-kubernetes-list-type": "set",
                      "items": {
                        "type": "string",
                        "enum": [
                          "Mon",
                          "Tue",
                          "Wed",
                          "Thu",
                          "Fri",
                          "Sat",
                          "Sun"
                        ],
                        "description": "Day of the week."
                      }
                    },
                    "from": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                      "description": "Local time at which the shift begins, quoted: `\"08:00\"`."
                    },
                    "to": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$",
                      "description": "Local time at which the shift ends, quoted. A time earlier than `from` is on the next day, as for a night shift."
                    }
                  }
                }
              },
              "holidays": {
                "type": "object",
                "description": "Days on which no shift begins.",
                "x-kubernetes-validations": [
                  {
                    "rule": "!has(self.region) || has(self.country)",
                    "message": "region needs a country: add country"
                  }
                ],
                "properties": {
                  "country": {
                    "type": "string",
                    "maxLength": 2,
                    "pattern": "^[A-Z]{2}$",
                    "description": "Public holidays of this country, ISO 3166, e.g. `DE`."
                  },
                  "region": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 8,
                    "pattern": "^[A-Z0-9]+$",
                    "description": "Adds the public holidays of this region: the part of its ISO 3166-2 code after the dash, e.g. `BY` for `DE-BY`."
                  },
                  "dates": {
                    "type": "array",
                    "maxItems": 128,
                    "description": "Additional days off, e.g. a plant shutdown.",
                    "x-kubernetes-list-type": "set",
                    "items": {
                      "type": "string",
                      "maxLength": 10,
                      "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$",
                      "description": "Date, e.g. `2026-12-24`."
                    }
                  }
                }
              },
              "cutOff": {
                "type": "string",
                "maxLength": 5,
                "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                "description": "A clock that would start at or after this local time starts on the next day. Default: none."
              }
            }
          },
          "documents": {
            "type": "array",
            "maxItems": 64,
            "description": "Terms for each document type. A Partner's entry overrides the profile's entry for the same document type and direction field by field,\nexcept that the format is replaced as a whole.",
            "items": {
              "type": "object",
              "description": "Terms of one document type.",
              "required": [
                "documentTypeRef"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "[has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.json)].filter(x, x).size() <= 1",
                  "message": "a document has one format: set at most one of x12, edifact, csv, fixed, xml, json"
                }
              ],
              "properties": {
                "documentTypeRef": {
                  "type": "object",
                  "description": "Canonical type of the document.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "direction": {
                  "type": "string",
                  "enum": [
                    "Inbound",
                    "Outbound"
                  ],
                  "description": "Inbound: the partner sends the document to us. Outbound: we send it to the partner. Default: derived from the Integrations that use the type."
                },
                "x12": {
                  "type": "object",
                  "description": "Exchanges the document as an X12 transaction.",
                  "required": [
                    "transaction"
                  ],
                  "properties": {
                    "transaction": {
                      "type": "string",
                      "pattern": "^[0-9]{3}$",
                      "maxLength": 3,
                      "description": "Transaction set, three digits, quoted: `850`, `855`, `856`, `810`."
                    }
                  }
                },
                "edifact": {
                  "type": "object",
                  "description": "Exchanges the document as an EDIFACT message.",
                  "required": [
                    "message"
                  ],
                  "properties": {
                    "message": {
                      "type": "string",
                      "pattern": "^[A-Z]{6}$",
                      "maxLength": 6,
                      "description": "Message type: `ORDERS`, `ORDRSP`, `DESADV`, `INVOIC`."
                    },
                    "association": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 6,
                      "pattern": "^[A-Z0-9]+$",
                      "description": "Association assigned code of outbound messages, the last part of UNH02, e.g. `EAN008`. Default: none."
                    }
                  }
                },
                "csv": {
                  "type": "object",
                  "description": "Exchanges the document in a CSV file. Declares the columns and how rows form documents.",
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.fields) != has(self.records)",
                      "message": "csv needs exactly one of fields, records"
                    },
                    {
                      "rule": "has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')",
                      "message": "key is required with documentPer: Key, and not allowed otherwise"
                    },
                    {
                      "rule": "has(self.fields) || !has(self.documentPer)",
                      "message": "documentPer is only allowed with fields; with records, the first record of scope Document starts a document"
                    },
                    {
                      "rule": "!has(self.records) || !has(self.header)",
                      "message": "header is only allowed with fields, because a file with several record types has no header row"
                    },
                    {
                      "rule": "has(self.records) || !has(self.tagField)",
                      "message": "tagField is only allowed with records"
                    },
                    {
                      "rule": "(has(self.delimiter) ? self.delimiter : \",\") != (has(self.quote) ? self.quote : \"\\\"\")",
                      "message": "delimiter and quote must differ"
                    }
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 12,
                      "pattern": "^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$",
                      "description": "Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8."
                    },
                    "delimiter": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 1,
                      "pattern": "^[^A-Za-z0-9\\r\\n ]$",
                      "description": "Field delimiter. Default: `,`."
                    },
                    "quote": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 1,
                      "pattern": "^[^A-Za-z0-9\\r\\n ]$",
                      "description": "Character that encloses fields containing a delimiter or a line break. It is escaped by doubling. Default: `\"`."
                    },
                    "header": {
                      "type": "string",
                      "enum": [
                        "Present",
                        "Absent"
                      ],
                      "description": "Whether the first row names the columns. Default: Present."
                    },
                    "tagField": {
                      "type": "integer",
                      "minimum": 1,
                      "maximum": 256,
                      "description": "Number of the field that holds the record tag. Only with `records`. Default: 1."
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "Row",
                        "Key",
                        "File"
                      ],
                      "description": "How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row."
                    },
                    "key": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 8,
                      "description": "Fields whose combined values identify a document. Only with documentPer: Key.",
                      "items": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "description": "Name of a field."
                      }
                    },
                    "fields": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 256,
                      "description": "Columns, in file order. If the file has a header, the order does not matter.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One field.",
                        "required": [
                          "name"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "header": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 128,
                            "description": "Name of the column in the header of the file. Default: `name`."
                          },
                          "type": {
                            "type": "string",
                            "enum": [
                              "Text",
                              "Number",
                              "Date"
                            ],
                            "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                          },
                          "decimalMark": {
                            "type": "string",
                            "enum": [
                              "Point",
                              "Comma"
                            ],
                            "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                          },
                          "impliedDecimals": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 9,
                            "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                          },
                          "dateFormat": {
                            "type": "string",
                            "minLength": 4,
                            "maxLength": 16,
                            "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                            "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                          },
                          "presence": {
                            "type": "string",
                            "enum": [
                              "Required",
                              "Optional"
                            ],
                            "description": "Whether the field may be empty. Default: Optional."
                          }
                        }
                      }
                    },
                    "records": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 32,
                      "description": "Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:\n{…}, lines: [{…}, …]}`.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One record type.",
                        "required": [
                          "name",
                          "tag",
                          "fields"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "tag": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 32,
                            "description": "Tag that identifies this record type, e.g. `H` or `LIN`."
                          },
                          "within": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "description": "Parent record type. A record belongs to the most recent record of that type. Default: the document."
                          },
                          "occurs": {
                            "type": "string",
                            "enum": [
                              "Once",
                              "Many"
                            ],
                            "description": "How often the record may occur in its parent. Many is read as a list. Default: Once."
                          },
                          "scope": {
                            "type": "string",
                            "enum": [
                              "Document",
                              "File"
                            ],
                            "description": "File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document."
                          },
                          "fields": {
                            "type": "array",
                            "minItems": 1,
                            "maxItems": 256,
                            "description": "Columns, in file order. If the file has a header, the order does not matter.",
                            "x-kubernetes-list-type": "map",
                            "x-kubernetes-list-map-keys": [
                              "name"
                            ],
                            "items": {
                              "type": "object",
                              "description": "One field.",
                              "required": [
                                "name"
                              ],
                              "properties": {
                                "name": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 64,
                                  "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                                  "description": "Name in the document."
                                },
                                "header": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 128,
                                  "description": "Name of the column in the header of the file. Default: `name`."
                                },
                                "type": {
                                  "type": "string",
                                  "enum": [
                                    "Text",
                                    "Number",
                                    "Date"
                                  ],
                                  "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                                },
                                "decimalMark": {
                                  "type": "string",
                                  "enum": [
                                    "Point",
                                    "Comma"
                                  ],
                                  "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                                },
                                "impliedDecimals": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 9,
                                  "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                                },
                                "dateFormat": {
                                  "type": "string",
                                  "minLength": 4,
                                  "maxLength": 16,
                                  "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                                  "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                                },
                                "presence": {
                                  "type": "string",
                                  "enum": [
                                    "Required",
                                    "Optional"
                                  ],
                                  "description": "Whether the field may be empty. Default: Optional."
                                }
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                },
                "fixed": {
                  "type": "object",
                  "description": "Exchanges the document in a fixed-width file.",
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.fields) != has(self.records)",
                      "message": "fixed needs exactly one of fields, records"
                    },
                    {
                      "rule": "has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')",
                      "message": "key is required with documentPer: Key, and not allowed otherwise"
                    },
                    {
                      "rule": "has(self.fields) || !has(self.documentPer)",
                      "message": "documentPer is only allowed with fields; with records, the first record of scope Document starts a document"
                    },
                    {
                      "rule": "has(self.records) == has(self.tag)",
                      "message": "tag gives the position of the record type: it is required with records, and not allowed with fields"
                    }
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 12,
                      "pattern": "^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$",
                      "description": "Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8."
                    },
                    "tag": {
                      "type": "object",
                      "description": "Position of the tag that identifies the record type of a line.",
                      "required": [
                        "start",
                        "length"
                      ],
                      "properties": {
                        "start": {
                          "type": "integer",
                          "minimum": 1,
                          "maximum": 100000,
                          "description": "Position of its first character, from 1."
                        },
                        "length": {
                          "type": "integer",
                          "minimum": 1,
                          "maximum": 32,
                          "description": "Number of characters."
                        }
                      }
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "Row",
                        "Key",
                        "File"
                      ],
                      "description": "How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row."
                    },
                    "key": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 8,
                      "description": "Fields whose combined values identify a document. Only with documentPer: Key.",
                      "items": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "description": "Name of a field."
                      }
                    },
                    "fields": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 256,
                      "description": "Fields by their position in the line.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One field.",
                        "required": [
                          "name",
                          "start",
                          "length"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "start": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 100000,
                            "description": "Position of its first character in the line, from 1."
                          },
                          "length": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 10000,
                            "description": "Number of characters."
                          },
                          "align": {
                            "type": "string",
                            "enum": [
                              "Left",
                              "Right",
                              "Zeros"
                            ],
                            "description": "Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number."
                          },
                          "type": {
                            "type": "string",
                            "enum": [
                              "Text",
                              "Number",
                              "Date"
                            ],
                            "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                          },
                          "decimalMark": {
                            "type": "string",
                            "enum": [
                              "Point",
                              "Comma"
                            ],
                            "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                          },
                          "impliedDecimals": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 9,
                            "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                          },
                          "sign": {
                            "type": "string",
                            "enum": [
                              "Written",
                              "Overpunched"
                            ],
                            "description": "How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign."
                          },
                          "dateFormat": {
                            "type": "string",
                            "minLength": 4,
                            "maxLength": 16,
                            "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                            "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                          },
                          "presence": {
                            "type": "string",
                            "enum": [
                              "Required",
                              "Optional"
                            ],
                            "description": "Whether the field may be empty. Default: Optional."
                          }
                        }
                      }
                    },
                    "records": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 32,
                      "description": "Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:\n{…}, lines: [{…}, …]}`.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One record type.",
                        "required": [
                          "name",
                          "tag",
                          "fields"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "tag": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 32,
                            "description": "Tag that identifies this record type, e.g. `H` or `LIN`."
                          },
                          "within": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "description": "Parent record type. A record belongs to the most recent record of that type. Default: the document."
                          },
                          "occurs": {
                            "type": "string",
                            "enum": [
                              "Once",
                              "Many"
                            ],
                            "description": "How often the record may occur in its parent. Many is read as a list. Default: Once."
                          },
                          "scope": {
                            "type": "string",
                            "enum": [
                              "Document",
                              "File"
                            ],
                            "description": "File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document."
                          },
                          "fields": {
                            "type": "array",
                            "minItems": 1,
                            "maxItems": 256,
                            "description": "Fields by their position in the line.",
                            "x-kubernetes-list-type": "map",
                            "x-kubernetes-list-map-keys": [
                              "name"
                            ],
                            "items": {
                              "type": "object",
                              "description": "One field.",
                              "required": [
                                "name",
                                "start",
                                "length"
                              ],
                              "properties": {
                                "name": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 64,
                                  "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                                  "description": "Name in the document."
                                },
                                "start": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 100000,
                                  "description": "Position of its first character in the line, from 1."
                                },
                                "length": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 10000,
                                  "description": "Number of characters."
                                },
                                "align": {
                                  "type": "string",
                                  "enum": [
                                    "Left",
                                    "Right",
                                    "Zeros"
                                  ],
                                  "description": "Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number."
                                },
                                "type": {
                                  "type": "string",
                                  "enum": [
                                    "Text",
                                    "Number",
                                    "Date"
                                  ],
                                  "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                                },
                                "decimalMark": {
                                  "type": "string",
                                  "enum": [
                                    "Point",
                                    "Comma"
                                  ],
                                  "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                                },
                                "impliedDecimals": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 9,
                                  "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                                },
                                "sign": {
                                  "type": "string",
                                  "enum": [
                                    "Written",
                                    "Overpunched"
                                  ],
                                  "description": "How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign."
                                },
                                "dateFormat": {
                                  "type": "string",
                                  "minLength": 4,
                                  "maxLength": 16,
                                  "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                                  "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                                },
                                "presence": {
                                  "type": "string",
                                  "enum": [
                                    "Required",
                                    "Optional"
                                  ],
                                  "description": "Whether the field may be empty. Default: Optional."
                                }
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                },
                "xml": {
                  "type": "object",
                  "description": "Exchanges the document as XML, such as UBL or cXML.",
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the elements unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "root": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 64,
                      "pattern": "^[A-Za-z_][A-Za-z0-9._-]*$",
                      "description": "Name of the root element without prefix, e.g. `Invoice`. Distinguishes the file from other XML on the channel. Default: any."
                    },
                    "each": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^(/([^~/]|~[01])*)*$",
                      "description": "JSON pointer to the documents in a file that holds several, e.g. `/ORDERS05/IDOC`. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document."
                    },
                    "namespaces": {
                      "type": "object",
                      "maxProperties": 16,
                      "description": "Namespaces, keyed by the prefix that the mapping uses, regardless of the prefix in the file, e.g. `cbc:\nurn:oasis:…:CommonBasicComponents-2`. Use an empty prefix for unprefixed names. Outbound documents declare them on the root element.",
                      "additionalProperties": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 256,
                        "description": "Namespace."
                      }
                    },
                    "doctype": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 256,
                      "pattern": "^[^<>]+$",
                      "description": "Text written between `<!DOCTYPE` and `>` in outbound documents, for cXML. Default: none."
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 10,
                      "pattern": "^(UTF-8|ISO-8859-1)$",
                      "description": "Character set of outbound documents, `UTF-8` or `ISO-8859-1`. Inbound documents declare their own. Default: UTF-8."
                    },
                    "layout": {
                      "type": "string",
                      "enum": [
                        "Compact",
                        "Indented"
                      ],
                      "description": "Layout of outbound documents: a single line, or one element per line. Default: Compact."
                    }
                  }
                },
                "json": {
                  "type": "object",
                  "description": "Exchanges the document as JSON.",
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: the canonical type itself.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "File",
                        "Line"
                      ],
                      "description": "How the file is split into documents. Line: one document per line (NDJSON). Default: File."
                    },
                    "each": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^(/([^~/]|~[01])*)*$",
                      "description": "JSON pointer to the documents in a file that holds several, e.g. `/orders`, or `\"\"` if the file is an array. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document."
                    }
                  }
                },
                "filePattern": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 256,
                  "description": "Pattern of the file names that hold this document type, with `*`, `?` and `{a,b}`. Use it if a channel carries several kinds of csv, fixed, json or xml files, or serves several partners. X12 and EDIFACT identify themselves. Default: any."
                },
                "mappingRef": {
                  "type": "object",
                  "description": "Mapping between the wire format and the canonical type. Required if the two differ.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the Mapping."
                    }
                  }
                },
                "usage": {
                  "type": "string",
                  "enum": [
                    "Production",
                    "Test"
                  ],
                  "description": "Whether documents are exchanged for production or as tests (ISA15 `P` or `T`, or the UNB test indicator). An inbound test is parked if Production is set explicitly, and accepted with a warning if this field is unset. Default: Production."
                }
              }
            }
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Namespaces whose Partners may reference this profile. Default: this namespace only.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "Partner": {
    "type": "object",
    "description": "A Partner is a company that we exchange documents with: its identity, its channel and its terms.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Partner`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Identity, channel, credentials and terms. Terms given here override the profile's.",
        "required": [
          "identifiers"
        ],
        "properties": {
          "profileRef": {
            "type": "object",
            "description": "PartnerProfile that supplies the terms that this Partner does not set.",
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the PartnerProfile."
              },
              "namespace": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Namespace of the PartnerProfile, whose allowedNamespaces must admit this one. Default: this namespace."
              }
            }
          },
          "x12": {
            "type": "object",
            "description": "How X12 interchanges are read and written.",
            "properties": {
              "version": {
                "type": "string",
                "pattern": "^00[3-8][0-9]{3}$",
                "maxLength": 6,
                "description": "Version of the transactions, six digits, quoted. Default: `004010`."
              },
              "envelopeErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How wrong counts or control numbers in trailers (SE, GE, IEA) are handled. Reject: the interchange is rejected. Warn: its documents pass\nwith a warning in their journal. Accept: they pass. Default: Warn."
              },
              "segmentErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How unknown, out-of-order or excess segments are handled. Reject: the transaction is rejected. Warn: its document passes with a warning in\nits journal. Accept: it passes. A line item that does not fit the structure, or a second beginning segment (BEG, BSN), always rejects it.\nDefault: Warn."
              },
              "lineLength": {
                "type": "integer",
                "format": "int32",
                "minimum": 40,
                "maximum": 32760,
                "description": "Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF, e.g. as a delimiter, is not wrapped. If unset, nothing is wrapped."
              },
              "delimiters": {
                "type": "object",
                "description": "Delimiters of outbound interchanges. Inbound interchanges declare their own.",
                "x-kubernetes-validations": [
                  {
                    "rule": "(!has(self.element) || !has(self.segment) || self.element != self.segment) && (!has(self.element) || !has(self.component) || self.element != self.component) &&\n(!has(self.element) || !has(self.repetition) || self.element != self.repetition) && (!has(self.segment) || !has(self.component) || self.segment != self.component) &&\n(!has(self.segment) || !has(self.repetition) || self.segment != self.repetition) && (!has(self.component) || !has(self.repetition) || self.component != self.repetition)",
                    "message": "delimiters must differ from each other"
                  }
                ],
                "properties": {
                  "element": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between elements. Default: `*`."
                  },
                  "segment": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "After each segment. Default: `~`."
                  },
                  "component": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between components of an element. Default: `>`."
                  },
                  "repetition": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1,
                    "pattern": "^[^A-Za-z0-9 ]$",
                    "description": "Between repetitions of an element, from version 004020 on. Default: `^`."
                  }
                }
              },
              "encoding": {
                "type": "string",
                "maxLength": 12,
                "pattern": "^(UTF-8|ISO-8859-1|Windows-1252)$",
                "description": "Character set of outbound interchanges: `UTF-8`, `ISO-8859-1`, `Windows-1252`. That of inbound ones is detected. Default: UTF-8."
              }
            }
          },
          "edifact": {
            "type": "object",
            "description": "How EDIFACT interchanges are read and written.",
            "properties": {
              "directory": {
                "type": "string",
                "pattern": "^D\\.[0-9]{2}[A-Z]$",
                "maxLength": 5,
                "description": "Directory of outbound messages: `D.96A` (EANCOM 1997) or `D.01B` (EANCOM 2002). Inbound messages declare their own. Default: `D.96A`."
              },
              "lineLength": {
                "type": "integer",
                "format": "int32",
                "minimum": 40,
                "maximum": 32760,
                "description": "Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF is not wrapped. If unset, nothing is wrapped."
              },
              "syntax": {
                "type": "string",
                "pattern": "^UNO[A-LWY]:[1-4]$",
                "maxLength": 6,
                "description": "Syntax identifier and version of outbound interchanges, which determine the character set: `UNOA:1`, `UNOC:3` (ISO 8859-1), `UNOY:4` (UTF-8). A CONTRL uses the syntax of the interchange that it answers, if possible. Default: `UNOC:3`."
              },
              "envelopeErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How wrong counts or references in trailers (UNT, UNE, UNZ) are handled. Reject: the message or interchange is rejected. Warn: its documents\npass with a warning in their journal. Accept: they pass. If messages may be missing (no UNZ, or its count is too high), Warn and Accept pass\nthose present with a warning, and a CONTRL requests the interchange again. Default: Warn."
              },
              "segmentErrors": {
                "type": "string",
                "enum": [
                  "Reject",
                  "Warn",
                  "Accept"
                ],
                "description": "How unknown, out-of-order or excess segments are handled. Reject: the message is rejected. Warn: its document passes with a warning in its\njournal. Accept: it passes. A line item that does not fit the structure, or a second BGM, always rejects it. Default: Warn."
              }
            }
          },
          "acknowledgments": {
            "type": "object",
            "description": "Acknowledgments between us and the partner.",
            "properties": {
              "send": {
                "type": "string",
                "enum": [
                  "None",
                  "Functional"
                ],
                "description": "Acknowledgment sent for an inbound interchange. Functional: a 997 per X12 group (or a 999, see `x12`), a CONTRL per EDIFACT interchange, and a TA1 for an X12 interchange that is rejected as a whole. Default: None."
              },
              "interchange": {
                "type": "string",
                "enum": [
                  "None",
                  "Errors",
                  "All"
                ],
                "description": "Which X12 interchanges get a TA1. Errors: only rejected ones. All: every one. An interchange that requests a TA1 in ISA14 always gets one. Default: None."
              },
              "x12": {
                "type": "string",
                "maxLength": 3,
                "pattern": "^99[79]$",
                "description": "Which transaction acknowledges groups of X12, `997` or `999`, quoted. Default: `999` for versions from 005010 on, else `997`."
              },
              "expectWithin": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Time within which the partner must acknowledge outbound X12 or EDIFACT, e.g. `24h`. After that, the acknowledgment is overdue. Default: none is expected."
              }
            }
          },
          "documents": {
            "type": "array",
            "maxItems": 64,
            "description": "Terms for each document type. A Partner's entry overrides the profile's entry for the same document type and direction field by field,\nexcept that the format is replaced as a whole.",
            "items": {
              "type": "object",
              "description": "Terms of one document type.",
              "required": [
                "documentTypeRef"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "[has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.json)].filter(x, x).size() <= 1",
                  "message": "a document has one format: set at most one of x12, edifact, csv, fixed, xml, json"
                }
              ],
              "properties": {
                "documentTypeRef": {
                  "type": "object",
                  "description": "Canonical type of the document.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "direction": {
                  "type": "string",
                  "enum": [
                    "Inbound",
                    "Outbound"
                  ],
                  "description": "Inbound: the partner sends the document to us. Outbound: we send it to the partner. Default: derived from the Integrations that use the type."
                },
                "x12": {
                  "type": "object",
                  "description": "Exchanges the document as an X12 transaction.",
                  "required": [
                    "transaction"
                  ],
                  "properties": {
                    "transaction": {
                      "type": "string",
                      "pattern": "^[0-9]{3}$",
                      "maxLength": 3,
                      "description": "Transaction set, three digits, quoted: `850`, `855`, `856`, `810`."
                    }
                  }
                },
                "edifact": {
                  "type": "object",
                  "description": "Exchanges the document as an EDIFACT message.",
                  "required": [
                    "message"
                  ],
                  "properties": {
                    "message": {
                      "type": "string",
                      "pattern": "^[A-Z]{6}$",
                      "maxLength": 6,
                      "description": "Message type: `ORDERS`, `ORDRSP`, `DESADV`, `INVOIC`."
                    },
                    "association": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 6,
                      "pattern": "^[A-Z0-9]+$",
                      "description": "Association assigned code of outbound messages, the last part of UNH02, e.g. `EAN008`. Default: none."
                    }
                  }
                },
                "csv": {
                  "type": "object",
                  "description": "Exchanges the document in a CSV file. Declares the columns and how rows form documents.",
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.fields) != has(self.records)",
                      "message": "csv needs exactly one of fields, records"
                    },
                    {
                      "rule": "has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')",
                      "message": "key is required with documentPer: Key, and not allowed otherwise"
                    },
                    {
                      "rule": "has(self.fields) || !has(self.documentPer)",
                      "message": "documentPer is only allowed with fields; with records, the first record of scope Document starts a document"
                    },
                    {
                      "rule": "!has(self.records) || !has(self.header)",
                      "message": "header is only allowed with fields, because a file with several record types has no header row"
                    },
                    {
                      "rule": "has(self.records) || !has(self.tagField)",
                      "message": "tagField is only allowed with records"
                    },
                    {
                      "rule": "(has(self.delimiter) ? self.delimiter : \",\") != (has(self.quote) ? self.quote : \"\\\"\")",
                      "message": "delimiter and quote must differ"
                    }
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 12,
                      "pattern": "^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$",
                      "description": "Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8."
                    },
                    "delimiter": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 1,
                      "pattern": "^[^A-Za-z0-9\\r\\n ]$",
                      "description": "Field delimiter. Default: `,`."
                    },
                    "quote": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 1,
                      "pattern": "^[^A-Za-z0-9\\r\\n ]$",
                      "description": "Character that encloses fields containing a delimiter or a line break. It is escaped by doubling. Default: `\"`."
                    },
                    "header": {
                      "type": "string",
                      "enum": [
                        "Present",
                        "Absent"
                      ],
                      "description": "Whether the first row names the columns. Default: Present."
                    },
                    "tagField": {
                      "type": "integer",
                      "minimum": 1,
                      "maximum": 256,
                      "description": "Number of the field that holds the record tag. Only with `records`. Default: 1."
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "Row",
                        "Key",
                        "File"
                      ],
                      "description": "How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row."
                    },
                    "key": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 8,
                      "description": "Fields whose combined values identify a document. Only with documentPer: Key.",
                      "items": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "description": "Name of a field."
                      }
                    },
                    "fields": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 256,
                      "description": "Columns, in file order. If the file has a header, the order does not matter.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One field.",
                        "required": [
                          "name"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "header": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 128,
                            "description": "Name of the column in the header of the file. Default: `name`."
                          },
                          "type": {
                            "type": "string",
                            "enum": [
                              "Text",
                              "Number",
                              "Date"
                            ],
                            "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                          },
                          "decimalMark": {
                            "type": "string",
                            "enum": [
                              "Point",
                              "Comma"
                            ],
                            "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                          },
                          "impliedDecimals": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 9,
                            "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                          },
                          "dateFormat": {
                            "type": "string",
                            "minLength": 4,
                            "maxLength": 16,
                            "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                            "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                          },
                          "presence": {
                            "type": "string",
                            "enum": [
                              "Required",
                              "Optional"
                            ],
                            "description": "Whether the field may be empty. Default: Optional."
                          }
                        }
                      }
                    },
                    "records": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 32,
                      "description": "Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:\n{…}, lines: [{…}, …]}`.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One record type.",
                        "required": [
                          "name",
                          "tag",
                          "fields"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "tag": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 32,
                            "description": "Tag that identifies this record type, e.g. `H` or `LIN`."
                          },
                          "within": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "description": "Parent record type. A record belongs to the most recent record of that type. Default: the document."
                          },
                          "occurs": {
                            "type": "string",
                            "enum": [
                              "Once",
                              "Many"
                            ],
                            "description": "How often the record may occur in its parent. Many is read as a list. Default: Once."
                          },
                          "scope": {
                            "type": "string",
                            "enum": [
                              "Document",
                              "File"
                            ],
                            "description": "File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document."
                          },
                          "fields": {
                            "type": "array",
                            "minItems": 1,
                            "maxItems": 256,
                            "description": "Columns, in file order. If the file has a header, the order does not matter.",
                            "x-kubernetes-list-type": "map",
                            "x-kubernetes-list-map-keys": [
                              "name"
                            ],
                            "items": {
                              "type": "object",
                              "description": "One field.",
                              "required": [
                                "name"
                              ],
                              "properties": {
                                "name": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 64,
                                  "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                                  "description": "Name in the document."
                                },
                                "header": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 128,
                                  "description": "Name of the column in the header of the file. Default: `name`."
                                },
                                "type": {
                                  "type": "string",
                                  "enum": [
                                    "Text",
                                    "Number",
                                    "Date"
                                  ],
                                  "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                                },
                                "decimalMark": {
                                  "type": "string",
                                  "enum": [
                                    "Point",
                                    "Comma"
                                  ],
                                  "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                                },
                                "impliedDecimals": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 9,
                                  "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                                },
                                "dateFormat": {
                                  "type": "string",
                                  "minLength": 4,
                                  "maxLength": 16,
                                  "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                                  "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                                },
                                "presence": {
                                  "type": "string",
                                  "enum": [
                                    "Required",
                                    "Optional"
                                  ],
                                  "description": "Whether the field may be empty. Default: Optional."
                                }
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                },
                "fixed": {
                  "type": "object",
                  "description": "Exchanges the document in a fixed-width file.",
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.fields) != has(self.records)",
                      "message": "fixed needs exactly one of fields, records"
                    },
                    {
                      "rule": "has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')",
                      "message": "key is required with documentPer: Key, and not allowed otherwise"
                    },
                    {
                      "rule": "has(self.fields) || !has(self.documentPer)",
                      "message": "documentPer is only allowed with fields; with records, the first record of scope Document starts a document"
                    },
                    {
                      "rule": "has(self.records) == has(self.tag)",
                      "message": "tag gives the position of the record type: it is required with records, and not allowed with fields"
                    }
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 12,
                      "pattern": "^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$",
                      "description": "Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8."
                    },
                    "tag": {
                      "type": "object",
                      "description": "Position of the tag that identifies the record type of a line.",
                      "required": [
                        "start",
                        "length"
                      ],
                      "properties": {
                        "start": {
                          "type": "integer",
                          "minimum": 1,
                          "maximum": 100000,
                          "description": "Position of its first character, from 1."
                        },
                        "length": {
                          "type": "integer",
                          "minimum": 1,
                          "maximum": 32,
                          "description": "Number of characters."
                        }
                      }
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "Row",
                        "Key",
                        "File"
                      ],
                      "description": "How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row."
                    },
                    "key": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 8,
                      "description": "Fields whose combined values identify a document. Only with documentPer: Key.",
                      "items": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "description": "Name of a field."
                      }
                    },
                    "fields": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 256,
                      "description": "Fields by their position in the line.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One field.",
                        "required": [
                          "name",
                          "start",
                          "length"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "start": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 100000,
                            "description": "Position of its first character in the line, from 1."
                          },
                          "length": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 10000,
                            "description": "Number of characters."
                          },
                          "align": {
                            "type": "string",
                            "enum": [
                              "Left",
                              "Right",
                              "Zeros"
                            ],
                            "description": "Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number."
                          },
                          "type": {
                            "type": "string",
                            "enum": [
                              "Text",
                              "Number",
                              "Date"
                            ],
                            "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                          },
                          "decimalMark": {
                            "type": "string",
                            "enum": [
                              "Point",
                              "Comma"
                            ],
                            "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                          },
                          "impliedDecimals": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 9,
                            "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                          },
                          "sign": {
                            "type": "string",
                            "enum": [
                              "Written",
                              "Overpunched"
                            ],
                            "description": "How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign."
                          },
                          "dateFormat": {
                            "type": "string",
                            "minLength": 4,
                            "maxLength": 16,
                            "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                            "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                          },
                          "presence": {
                            "type": "string",
                            "enum": [
                              "Required",
                              "Optional"
                            ],
                            "description": "Whether the field may be empty. Default: Optional."
                          }
                        }
                      }
                    },
                    "records": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 32,
                      "description": "Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:\n{…}, lines: [{…}, …]}`.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One record type.",
                        "required": [
                          "name",
                          "tag",
                          "fields"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                            "description": "Name in the document."
                          },
                          "tag": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 32,
                            "description": "Tag that identifies this record type, e.g. `H` or `LIN`."
                          },
                          "within": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "description": "Parent record type. A record belongs to the most recent record of that type. Default: the document."
                          },
                          "occurs": {
                            "type": "string",
                            "enum": [
                              "Once",
                              "Many"
                            ],
                            "description": "How often the record may occur in its parent. Many is read as a list. Default: Once."
                          },
                          "scope": {
                            "type": "string",
                            "enum": [
                              "Document",
                              "File"
                            ],
                            "description": "File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document."
                          },
                          "fields": {
                            "type": "array",
                            "minItems": 1,
                            "maxItems": 256,
                            "description": "Fields by their position in the line.",
                            "x-kubernetes-list-type": "map",
                            "x-kubernetes-list-map-keys": [
                              "name"
                            ],
                            "items": {
                              "type": "object",
                              "description": "One field.",
                              "required": [
                                "name",
                                "start",
                                "length"
                              ],
                              "properties": {
                                "name": {
                                  "type": "string",
                                  "minLength": 1,
                                  "maxLength": 64,
                                  "pattern": "^[A-Za-z_][A-Za-z0-9_]*$",
                                  "description": "Name in the document."
                                },
                                "start": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 100000,
                                  "description": "Position of its first character in the line, from 1."
                                },
                                "length": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 10000,
                                  "description": "Number of characters."
                                },
                                "align": {
                                  "type": "string",
                                  "enum": [
                                    "Left",
                                    "Right",
                                    "Zeros"
                                  ],
                                  "description": "Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number."
                                },
                                "type": {
                                  "type": "string",
                                  "enum": [
                                    "Text",
                                    "Number",
                                    "Date"
                                  ],
                                  "description": "Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text."
                                },
                                "decimalMark": {
                                  "type": "string",
                                  "enum": [
                                    "Point",
                                    "Comma"
                                  ],
                                  "description": "Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point."
                                },
                                "impliedDecimals": {
                                  "type": "integer",
                                  "minimum": 1,
                                  "maximum": 9,
                                  "description": "Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none."
                                },
                                "sign": {
                                  "type": "string",
                                  "enum": [
                                    "Written",
                                    "Overpunched"
                                  ],
                                  "description": "How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign."
                                },
                                "dateFormat": {
                                  "type": "string",
                                  "minLength": 4,
                                  "maxLength": 16,
                                  "pattern": "^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$",
                                  "description": "Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`."
                                },
                                "presence": {
                                  "type": "string",
                                  "enum": [
                                    "Required",
                                    "Optional"
                                  ],
                                  "description": "Whether the field may be empty. Default: Optional."
                                }
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                },
                "xml": {
                  "type": "object",
                  "description": "Exchanges the document as XML, such as UBL or cXML.",
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the elements unvalidated.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "root": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 64,
                      "pattern": "^[A-Za-z_][A-Za-z0-9._-]*$",
                      "description": "Name of the root element without prefix, e.g. `Invoice`. Distinguishes the file from other XML on the channel. Default: any."
                    },
                    "each": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^(/([^~/]|~[01])*)*$",
                      "description": "JSON pointer to the documents in a file that holds several, e.g. `/ORDERS05/IDOC`. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document."
                    },
                    "namespaces": {
                      "type": "object",
                      "maxProperties": 16,
                      "description": "Namespaces, keyed by the prefix that the mapping uses, regardless of the prefix in the file, e.g. `cbc:\nurn:oasis:…:CommonBasicComponents-2`. Use an empty prefix for unprefixed names. Outbound documents declare them on the root element.",
                      "additionalProperties": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 256,
                        "description": "Namespace."
                      }
                    },
                    "doctype": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 256,
                      "pattern": "^[^<>]+$",
                      "description": "Text written between `<!DOCTYPE` and `>` in outbound documents, for cXML. Default: none."
                    },
                    "encoding": {
                      "type": "string",
                      "maxLength": 10,
                      "pattern": "^(UTF-8|ISO-8859-1)$",
                      "description": "Character set of outbound documents, `UTF-8` or `ISO-8859-1`. Inbound documents declare their own. Default: UTF-8."
                    },
                    "layout": {
                      "type": "string",
                      "enum": [
                        "Compact",
                        "Indented"
                      ],
                      "description": "Layout of outbound documents: a single line, or one element per line. Default: Compact."
                    }
                  }
                },
                "json": {
                  "type": "object",
                  "description": "Exchanges the document as JSON.",
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "DocumentType of the wire format, validated before mapping. Default: the canonical type itself.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "documentPer": {
                      "type": "string",
                      "enum": [
                        "File",
                        "Line"
                      ],
                      "description": "How the file is split into documents. Line: one document per line (NDJSON). Default: File."
                    },
                    "each": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^(/([^~/]|~[01])*)*$",
                      "description": "JSON pointer to the documents in a file that holds several, e.g. `/orders`, or `\"\"` if the file is an array. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document."
                    }
                  }
                },
                "filePattern": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 256,
                  "description": "Pattern of the file names that hold this document type, with `*`, `?` and `{a,b}`. Use it if a channel carries several kinds of csv, fixed, json or xml files, or serves several partners. X12 and EDIFACT identify themselves. Default: any."
                },
                "mappingRef": {
                  "type": "object",
                  "description": "Mapping between the wire format and the canonical type. Required if the two differ.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the Mapping."
                    }
                  }
                },
                "usage": {
                  "type": "string",
                  "enum": [
                    "Production",
                    "Test"
                  ],
                  "description": "Whether documents are exchanged for production or as tests (ISA15 `P` or `T`, or the UNB test indicator). An inbound test is parked if Production is set explicitly, and accepted with a warning if this field is unset. Default: Production."
                }
              }
            }
          },
          "calendar": {
            "type": "object",
            "description": "Working hours of the partner, used by SLAPolicies with `clock: WorkingTime`. Overrides the profile's calendar field by field. The merged calendar must have timeZone and workingHours.",
            "properties": {
              "timeZone": {
                "type": "string",
                "minLength": 1,
                "maxLength": 64,
                "pattern": "^[A-Za-z][A-Za-z0-9_+/-]*$",
                "description": "Time zone of the IANA database, e.g. `Europe/Berlin`."
              },
              "workingHours": {
                "type": "array",
                "minItems": 1,
                "maxItems": 14,
                "description": "Shifts. Overlapping time counts once.",
                "x-kubernetes-list-type": "atomic",
                "items": {
                  "type": "object",
                  "description": "One shift, on each of its days.",
                  "required": [
                    "days",
                    "from",
                    "to"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "self.from != self.to",
                      "message": "a shift cannot start and end at the same time: write from \"00:00\" to \"24:00\" for a whole day"
                    }
                  ],
                  "properties": {
                    "days": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 7,
                      "description": "Days on which the shift begins.",
                      "x-kubernetes-list-type": "set",
                      "items": {
                        "type": "string",
                        "enum": [
                          "Mon",
                          "Tue",
                          "Wed",
                          "Thu",
                          "Fri",
                          "Sat",
                          "Sun"
                        ],
                        "description": "Day of the week."
                      }
                    },
                    "from": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                      "description": "Local time at which the shift begins, quoted: `\"08:00\"`."
                    },
                    "to": {
                      "type": "string",
                      "maxLength": 5,
                      "pattern": "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$",
                      "description": "Local time at which the shift ends, quoted. A time earlier than `from` is on the next day, as for a night shift."
                    }
                  }
                }
              },
              "holidays": {
                "type": "object",
                "description": "Days on which no shift begins.",
                "x-kubernetes-validations": [
                  {
                    "rule": "!has(self.region) || has(self.country)",
                    "message": "region needs a country: add country"
                  }
                ],
                "properties": {
                  "country": {
                    "type": "string",
                    "maxLength": 2,
                    "pattern": "^[A-Z]{2}$",
                    "description": "Public holidays of this country, ISO 3166, e.g. `DE`."
                  },
                  "region": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 8,
                    "pattern": "^[A-Z0-9]+$",
                    "description": "Adds the public holidays of this region: the part of its ISO 3166-2 code after the dash, e.g. `BY` for `DE-BY`."
                  },
                  "dates": {
                    "type": "array",
                    "maxItems": 128,
                    "description": "Additional days off, e.g. a plant shutdown.",
                    "x-kubernetes-list-type": "set",
                    "items": {
                      "type": "string",
                      "maxLength": 10,
                      "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$",
                      "description": "Date, e.g. `2026-12-24`."
                    }
                  }
                }
              },
              "cutOff": {
                "type": "string",
                "maxLength": 5,
                "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$",
                "description": "A clock that would start at or after this local time starts on the next day. Default: none."
              }
            }
          },
          "displayName": {
            "type": "string",
            "minLength": 1,
            "maxLength": 128,
            "description": "Human-readable name. Default: metadata.name."
          },
          "identifiers": {
            "type": "array",
            "minItems": 1,
            "maxItems": 32,
            "description": "Identifiers of the partner in envelopes and in our systems. Two Partners with the same identifier are in conflict.",
            "items": {
              "type": "object",
              "description": "One identifier.",
              "required": [
                "scheme",
                "value"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "(self.scheme == 'System') == has(self.system)",
                  "message": "system is required with scheme System, and not allowed otherwise"
                },
                {
                  "rule": "self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)",
                  "message": "scheme X12 needs the ISA qualifier of two characters, e.g. ZZ"
                },
                {
                  "rule": "self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)",
                  "message": "qualifier is only allowed with the schemes X12 and EDIFACT"
                },
                {
                  "rule": "self.scheme != 'X12' || self.value.size() <= 15",
                  "message": "an X12 interchange id has at most 15 characters"
                },
                {
                  "rule": "self.scheme != 'GLN' || self.value.matches('^[0-9]{13}$')",
                  "message": "a GLN has 13 digits"
                },
                {
                  "rule": "self.scheme != 'DUNS' || self.value.matches('^[0-9]{9}$')",
                  "message": "a DUNS number has 9 digits"
                }
              ],
              "properties": {
                "scheme": {
                  "type": "string",
                  "enum": [
                    "GLN",
                    "X12",
                    "EDIFACT",
                    "DUNS",
                    "System"
                  ],
                  "description": "Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems."
                },
                "qualifier": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 4,
                  "pattern": "^[A-Z0-9]+$",
                  "description": "X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional."
                },
                "system": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                  "description": "Scheme System only: name of our own system whose number this is, e.g. `erp`."
                },
                "value": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 64,
                  "pattern": "^[!-~]([ -~]*[!-~])?$",
                  "description": "The identifier, quoted and without padding. Leading zeros are significant."
                },
                "usage": {
                  "type": "string",
                  "enum": [
                    "Production",
                    "Test"
                  ],
                  "description": "Whether interchanges with this identifier are for production or tests. Default: Production."
                }
              }
            }
          },
          "sites": {
            "type": "array",
            "maxItems": 64,
            "description": "Plants, warehouses or subsidiaries that have their own identifiers. Their documents are attributed to the partner.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One site.",
              "required": [
                "name",
                "identifiers"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                  "description": "Name of the site."
                },
                "identifiers": {
                  "type": "array",
                  "minItems": 1,
                  "maxItems": 16,
                  "description": "Identifiers of the site.",
                  "items": {
                    "type": "object",
                    "description": "One identifier.",
                    "required": [
                      "scheme",
                      "value"
                    ],
                    "x-kubernetes-validations": [
                      {
                        "rule": "(self.scheme == 'System') == has(self.system)",
                        "message": "system is required with scheme System, and not allowed otherwise"
                      },
                      {
                        "rule": "self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)",
                        "message": "scheme X12 needs the ISA qualifier of two characters, e.g. ZZ"
                      },
                      {
                        "rule": "self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)",
                        "message": "qualifier is only allowed with the schemes X12 and EDIFACT"
                      },
                      {
                        "rule": "self.scheme != 'X12' || self.value.size() <= 15",
                        "message": "an X12 interchange id has at most 15 characters"
                      },
                      {
                        "rule": "self.scheme != 'GLN' || self.value.matches('^[0-9]{13}$')",
                        "message": "a GLN has 13 digits"
                      },
                      {
                        "rule": "self.scheme != 'DUNS' || self.value.matches('^[0-9]{9}$')",
                        "message": "a DUNS number has 9 digits"
                      }
                    ],
                    "properties": {
                      "scheme": {
                        "type": "string",
                        "enum": [
                          "GLN",
                          "X12",
                          "EDIFACT",
                          "DUNS",
                          "System"
                        ],
                        "description": "Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems."
                      },
                      "qualifier": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 4,
                        "pattern": "^[A-Z0-9]+$",
                        "description": "X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional."
                      },
                      "system": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                        "description": "Scheme System only: name of our own system whose number this is, e.g. `erp`."
                      },
                      "value": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "pattern": "^[!-~]([ -~]*[!-~])?$",
                        "description": "The identifier, quoted and without padding. Leading zeros are significant."
                      },
                      "usage": {
                        "type": "string",
                        "enum": [
                          "Production",
                          "Test"
                        ],
                        "description": "Whether interchanges with this identifier are for production or tests. Default: Production."
                      }
                    }
                  }
                }
              }
            }
          },
          "channel": {
            "type": "object",
            "description": "How files and messages are exchanged: one connector for both directions, or one for each. Not needed for a partner that only posts to our\nHTTP endpoint.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.connectorRef) != (has(self.inbound) || has(self.outbound))",
                "message": "channel needs either one connectorRef for both directions, or separate inbound and outbound"
              }
            ],
            "properties": {
              "connectorRef": {
                "type": "object",
                "description": "Connector for both directions.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the Connector."
                  }
                }
              },
              "inbound": {
                "type": "object",
                "description": "From the partner to us.",
                "required": [
                  "connectorRef"
                ],
                "properties": {
                  "connectorRef": {
                    "type": "object",
                    "description": "Connector that receives the partner's documents.",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "description": "Name of the Connector."
                      }
                    }
                  }
                }
              },
              "outbound": {
                "type": "object",
                "description": "From us to the partner.",
                "required": [
                  "connectorRef"
                ],
                "properties": {
                  "connectorRef": {
                    "type": "object",
                    "description": "Connector that sends documents to the partner.",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "description": "Name of the Connector."
                      }
                    }
                  }
                }
              }
            }
          },
          "credentials": {
            "type": "array",
            "maxItems": 8,
            "description": "Credentials that authenticate the partner on `POST /documents/<document type>`. Any one is sufficient, so a new one can be added before the\nold one is removed.",
            "items": {
              "type": "object",
              "description": "One credential. Exactly one of apiKey and hmac.",
              "x-kubernetes-validations": [
                {
                  "rule": "has(self.apiKey) != has(self.hmac)",
                  "message": "a credential needs exactly one of apiKey, hmac"
                }
              ],
              "properties": {
                "apiKey": {
                  "type": "object",
                  "description": "The partner sends the key as `X-API-Key` or `Authorization: Bearer …`.",
                  "required": [
                    "secretKeyRef"
                  ],
                  "properties": {
                    "secretKeyRef": {
                      "type": "object",
                      "description": "Secret key that holds the value.",
                      "required": [
                        "name",
                        "key"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "description": "Name of the Secret in this namespace."
                        },
                        "key": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "pattern": "^[-._a-zA-Z0-9]+$",
                          "description": "Key in the Secret."
                        }
                      }
                    }
                  }
                },
                "hmac": {
                  "type": "object",
                  "description": "The partner sends its name in `X-Crossdock-Partner` and a signature in `X-Crossdock-Signature`, as `t=<unix seconds>,v1=<hex>`, where v1 is\nHMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once.",
                  "required": [
                    "secretKeyRef"
                  ],
                  "properties": {
                    "secretKeyRef": {
                      "type": "object",
                      "description": "Secret key that holds the value.",
                      "required": [
                        "name",
                        "key"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "description": "Name of the Secret in this namespace."
                        },
                        "key": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "pattern": "^[-._a-zA-Z0-9]+$",
                          "description": "Key in the Secret."
                        }
                      }
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "Connector": {
    "type": "object",
    "description": "A Connector describes an external system and how to reach it. Exactly one of http, directory, sftp, amqp, as2 and mail.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Connector`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "How to connect to the system, and the limits to observe.",
        "x-kubernetes-validations": [
          {
            "rule": "[has(self.http), has(self.directory), has(self.sftp), has(self.amqp), has(self.as2), has(self.mail)].filter(x, x).size() == 1",
            "message": "a Connector needs exactly one of http, directory, sftp, amqp, as2, mail"
          }
        ],
        "properties": {
          "http": {
            "type": "object",
            "description": "A system that is called by HTTP.",
            "required": [
              "url"
            ],
            "properties": {
              "url": {
                "type": "string",
                "minLength": 8,
                "maxLength": 1024,
                "pattern": "^https?://[^\\s/?#@]+(/[^\\s?#]*)?$",
                "description": "Base URL to which a destination's path is appended, e.g. `https://erp.example.com/api`. Must not contain a user, password, query or fragment."
              },
              "auth": {
                "type": "object",
                "description": "Credentials that each request carries. Exactly one of apiKey, basic, bearer and oauth2.",
                "x-kubernetes-validations": [
                  {
                    "rule": "[has(self.apiKey), has(self.basic), has(self.bearer), has(self.oauth2)].filter(x, x).size() == 1",
                    "message": "auth needs exactly one of apiKey, basic, bearer, oauth2"
                  }
                ],
                "properties": {
                  "apiKey": {
                    "type": "object",
                    "description": "A key in a header.",
                    "required": [
                      "secretKeyRef"
                    ],
                    "properties": {
                      "header": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 64,
                        "pattern": "^[A-Za-z0-9-]+$",
                        "description": "Name of the header. Default: `X-API-Key`."
                      },
                      "secretKeyRef": {
                        "type": "object",
                        "description": "Secret key that holds the value.",
                        "required": [
                          "name",
                          "key"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "description": "Name of the Secret in this namespace."
                          },
                          "key": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "pattern": "^[-._a-zA-Z0-9]+$",
                            "description": "Key in the Secret."
                          }
                        }
                      }
                    }
                  },
                  "basic": {
                    "type": "object",
                    "description": "HTTP Basic.",
                    "required": [
                      "secretRef"
                    ],
                    "properties": {
                      "secretRef": {
                        "type": "object",
                        "description": "Secret with the keys `username` and `password`.",
                        "required": [
                          "name"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "description": "Name of the Secret."
                          }
                        }
                      }
                    }
                  },
                  "bearer": {
                    "type": "object",
                    "description": "A token in `Authorization: Bearer …`.",
                    "required": [
                      "secretKeyRef"
                    ],
                    "properties": {
                      "secretKeyRef": {
                        "type": "object",
                        "description": "Secret key that holds the value.",
                        "required": [
                          "name",
                          "key"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "description": "Name of the Secret in this namespace."
                          },
                          "key": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "pattern": "^[-._a-zA-Z0-9]+$",
                            "description": "Key in the Secret."
                          }
                        }
                      }
                    }
                  },
                  "oauth2": {
                    "type": "object",
                    "description": "An OAuth 2.0 (RFC 6749) access token, sent in `Authorization: Bearer …`. The token is reused across requests and renewed before it expires.",
                    "required": [
                      "tokenUrl",
                      "secretRef"
                    ],
                    "x-kubernetes-validations": [
                      {
                        "rule": "(has(self.grant) && self.grant == 'JwtBearer') == (has(self.assertion) && has(self.assertion.subject))",
                        "message": "assertion.subject is required with grant: JwtBearer, and not allowed otherwise"
                      }
                    ],
                    "properties": {
                      "tokenUrl": {
                        "type": "string",
                        "minLength": 8,
                        "maxLength": 1024,
                        "pattern": "^https?://[^\\s/?#@]+(/[^\\s#]*)?$",
                        "description": "Token endpoint of the server, e.g. `https://login.example.com/oauth2/token`. Without user, password and fragment."
                      },
                      "secretRef": {
                        "type": "object",
                        "description": "Secret with the keys `client_id` and `client_secret`, or with `assertion`, `client_id` and `tls.key`. Its annotation `crossdock.dev/hosts`\nmust list the hosts of `tokenUrl` and `url`.",
                        "required": [
                          "name"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 253,
                            "description": "Name of the Secret."
                          }
                        }
                      },
                      "grant": {
                        "type": "string",
                        "enum": [
                          "ClientCredentials",
                          "Password",
                          "JwtBearer"
                        ],
                        "description": "Grant type. ClientCredentials: a token for the client itself. Password: for the user whose `username` and `password` are also in the Secret.\nJwtBearer: for the user `assertion.subject`, using only the assertion. Default: ClientCredentials."
                      },
                      "assertion": {
                        "type": "object",
                        "description": "Authenticates with a signed JWT (RFC 7523) instead of a `client_secret`. The Secret holds the PEM private key as `tls.key`, and identifies\nit to the server by either a key ID as `kid` or a certificate as `tls.crt`, whose thumbprint is sent as `x5t#S256`.",
                        "properties": {
                          "algorithm": {
                            "type": "string",
                            "enum": [
                              "PS256",
                              "RS256",
                              "ES256"
                            ],
                            "description": "Signing algorithm. PS256 and RS256 need an RSA key, ES256 a P-256 key. Default: PS256."
                          },
                          "audience": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 1024,
                            "description": "Audience (`aud`) of the assertion, e.g. `https://login.salesforce.com`. Default: `tokenUrl`."
                          },
                          "subject": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 256,
                            "description": "User for whom the token is requested (`sub`), with grant JwtBearer, e.g. `crossdock@shop.example`."
                          }
                        }
                      },
                      "scopes": {
                        "type": "array",
                        "minItems": 1,
                        "maxItems": 32,
                        "description": "Scopes to request. They are also included in an assertion. Default: the server's default scopes.",
                        "items": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 512,
                          "pattern": "^[!#-\\[\\]-~]+$",
                          "description": "One scope, e.g. `https://erp.example.com/.default`."
                        }
                      },
                      "audience": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 1024,
                        "description": "Audience of the token, for servers that require an `audience` parameter. Default: none is sent."
                      }
                    }
                  }
                }
              },
              "headers": {
                "type": "array",
                "maxItems": 16,
                "description": "Additional headers for every request, e.g. `If-Match` or the key of an API gateway.",
                "x-kubernetes-list-type": "map",
                "x-kubernetes-list-map-keys": [
                  "name"
                ],
                "items": {
                  "type": "object",
                  "description": "One header. Exactly one of value and secretKeyRef.",
                  "required": [
                    "name"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.value) != has(self.secretKeyRef)",
                      "message": "a header needs exactly one of value, secretKeyRef"
                    }
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 64,
                      "pattern": "^[A-Za-z0-9-]+$",
                      "description": "Name of the header."
                    },
                    "value": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 1024,
                      "pattern": "^[!-~]([ -~]*[!-~])?$",
                      "description": "Value of the header, in plain text. Anyone who can read the resource can see it."
                    },
                    "secretKeyRef": {
                      "type": "object",
                      "description": "Secret key that holds the value.",
                      "required": [
                        "name",
                        "key"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "description": "Name of the Secret in this namespace."
                        },
                        "key": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 253,
                          "pattern": "^[-._a-zA-Z0-9]+$",
                          "description": "Key in the Secret."
                        }
                      }
                    }
                  }
                }
              },
              "csrf": {
                "type": "object",
                "description": "For systems that require a session's CSRF token, such as SAP. The token is fetched by GET with `X-CSRF-Token: Fetch`, sent with the session\ncookies, and fetched again when the system requires a new one.",
                "properties": {
                  "path": {
                    "type": "string",
                    "maxLength": 1024,
                    "pattern": "^/[^\\s#]*$",
                    "description": "Path that returns the token, starting with / and appended to `url`, e.g. the service path `/API_SALES_ORDER_SRV/`. Default: the URL itself."
                  }
                }
              },
              "outcomes": {
                "type": "array",
                "maxItems": 32,
                "description": "Rules that classify the response to everything sent through this Connector, including documents for a Partner that uses it as a channel.\nThey are checked after the destination's `outcomes`, and the first whose `when` is true applies. Default, by status: as for a destination.",
                "items": {
                  "type": "object",
                  "description": "One outcome rule.",
                  "required": [
                    "when",
                    "result"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "!has(self.after) || self.result == 'Retry'",
                      "message": "after is only allowed with result: Retry"
                    },
                    {
                      "rule": "!has(self.owner) || self.result in ['Park', 'DeadLetter']",
                      "message": "owner is only allowed with result: Park or DeadLetter"
                    }
                  ],
                  "properties": {
                    "when": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 16384,
                      "description": "JSONata condition over `status`, `headers` and `body` of the response."
                    },
                    "result": {
                      "type": "string",
                      "enum": [
                        "Delivered",
                        "Retry",
                        "Park",
                        "DeadLetter"
                      ],
                      "description": "Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter."
                    },
                    "after": {
                      "type": "string",
                      "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                      "maxLength": 9,
                      "description": "Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`."
                    },
                    "owner": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 128,
                      "description": "Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner."
                    }
                  }
                }
              },
              "tls": {
                "type": "object",
                "description": "Certificates for a private CA and for mTLS. They also apply to `tokenUrl`.",
                "required": [
                  "secretRef"
                ],
                "properties": {
                  "secretRef": {
                    "type": "object",
                    "description": "Secret, e.g. of type `kubernetes.io/tls`, with `ca.crt` if the server uses a private CA (trusted in addition to the public ones), and with\n`tls.crt` and `tls.key` if the server requires a client certificate (mTLS).",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 253,
                        "description": "Name of the Secret."
                      }
                    }
                  }
                }
              },
              "poll": {
                "type": "object",
                "description": "A list endpoint to poll by GET, for an Integration that uses this Connector as its source. Each row is a document and is accepted only once.\nThe response is a JSON array of objects or NDJSON.",
                "required": [
                  "path"
                ],
                "x-kubernetes-validations": [
                  {
                    "rule": "self.path.contains('{cursor}') == has(self.cursor)",
                    "message": "cursor is required if the path contains {cursor}, and not allowed otherwise; example: /orders?updatedSince={cursor}"
                  },
                  {
                    "rule": "!has(self.mark) || has(self.identity)",
                    "message": "mark needs identity, because marking may change a row, which would then count as a new document"
                  }
                ],
                "properties": {
                  "path": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1024,
                    "pattern": "^/[^\\s#]*$",
                    "description": "Path appended to `url`, starting with /, e.g. `/orders?state=released&updatedSince={cursor}`. If the list does not link to its next page,\nuse `{page}` (1, 2, 3 …), `{pageIndex}` (0, 1, 2 …) or `{offset}` (rows so far); pages are requested until one is empty."
                  },
                  "rows": {
                    "type": "string",
                    "maxLength": 256,
                    "pattern": "^(/([^~/]|~[01])*)+$",
                    "description": "JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array."
                  },
                  "next": {
                    "type": "string",
                    "maxLength": 256,
                    "pattern": "^(/([^~/]|~[01])*)+$",
                    "description": "JSON pointer to the URL of the next page in the response, e.g. `/@odata.nextLink`. Default: the `Link` header with rel=\"next\"."
                  },
                  "cursor": {
                    "type": "object",
                    "description": "Defines `{cursor}`, the position from which rows have not been read yet. It advances once all rows of a poll are confirmed. A timestamp\ncursor is set back by ten minutes to catch rows committed late. The list must return the rows with that value or a higher one.",
                    "required": [
                      "start"
                    ],
                    "properties": {
                      "start": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 128,
                        "description": "Value for the first poll, in the system's format, e.g. `2026-01-01T00:00:00Z` or `\"0\"`. Changing it reads the list again from the new value."
                      },
                      "field": {
                        "type": "string",
                        "maxLength": 256,
                        "pattern": "^(/([^~/]|~[01])*)+$",
                        "description": "JSON pointer to a value in each row that increases with every change, an ISO 8601 time or a number, e.g. `/updatedAt`. Default: the time of the last poll, in UTC."
                      }
                    }
                  },
                  "identity": {
                    "type": "array",
                    "minItems": 1,
                    "maxItems": 8,
                    "description": "JSON pointers to the values that identify a row, e.g. `[/id, /updatedAt]`. Rows with the same values are the same document, even if other fields differ. Default: the whole content.",
                    "x-kubernetes-list-type": "atomic",
                    "items": {
                      "type": "string",
                      "maxLength": 256,
                      "pattern": "^(/([^~/]|~[01])*)+$",
                      "description": "One JSON pointer."
                    }
                  },
                  "mark": {
                    "type": "object",
                    "description": "A request sent for each accepted row, so that the system stops listing it. It is sent once RabbitMQ has all rows of the list. A row that is\nstill listed is marked again, but not accepted again.",
                    "required": [
                      "path"
                    ],
                    "properties": {
                      "method": {
                        "type": "string",
                        "enum": [
                          "POST",
                          "PUT",
                          "PATCH"
                        ],
                        "description": "HTTP method. Default: `PATCH`."
                      },
                      "path": {
                        "type": "string",
                        "maxLength": 1024,
                        "pattern": "^/[^\\s#]*$",
                        "description": "Path appended to `url`, starting with /. JSON pointers in braces insert values from the row, e.g. `/orders/{/id}`."
                      },
                      "body": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 4096,
                        "description": "Request body as JSON, e.g. `{\"exported\": true}`. Default: `{}`."
                      }
                    }
                  },
                  "interval": {
                    "type": "string",
                    "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                    "maxLength": 9,
                    "description": "Time between two polls. Default: `1m`."
                  }
                }
              },
              "healthPath": {
                "type": "string",
                "maxLength": 512,
                "pattern": "^/[^\\s?#]*$",
                "description": "Has no effect; left over from 0.1.0. A system is considered healthy until a delivery fails."
              }
            }
          },
          "directory": {
            "type": "object",
            "description": "Directories in the runtime's file system. A file is picked up once it has been unchanged for one `pollInterval`, and moved to `archive` when\nits documents are confirmed. Files are written under a temporary name and then renamed.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.inbound) || has(self.outbound)",
                "message": "directory needs inbound, outbound, or both"
              },
              {
                "rule": "has(self.inbound) || !(has(self.archive) || has(self.pattern) || has(self.pollInterval))",
                "message": "archive, pattern and pollInterval are only allowed with inbound"
              },
              {
                "rule": "has(self.outbound) || !has(self.fileNameExpression)",
                "message": "fileNameExpression is only allowed with outbound"
              },
              {
                "rule": "!has(self.inbound) || ((!has(self.outbound) || self.inbound != self.outbound) && (!has(self.archive) || self.inbound != self.archive))",
                "message": "inbound must differ from outbound and archive, or files would be read again"
              }
            ],
            "properties": {
              "inbound": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that is polled, an absolute path or one relative to the working directory of the runtime."
              },
              "outbound": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that files are written to."
              },
              "archive": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that processed files are moved to. Default: `.archive` within inbound."
              },
              "pattern": {
                "type": "string",
                "minLength": 1,
                "maxLength": 256,
                "description": "File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`."
              },
              "pollInterval": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Time between polls, e.g. `5s`. Default: `2s`."
              },
              "fileNameExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format."
              }
            }
          },
          "sftp": {
            "type": "object",
            "description": "Directories on an SFTP server. A file is picked up once it has been unchanged for one `pollInterval`, and archived or deleted when its\ndocuments are confirmed. Files are written under a temporary name that begins with a dot, and then renamed.",
            "required": [
              "host",
              "secretRef",
              "hostKeys"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.inbound) || has(self.outbound)",
                "message": "sftp needs inbound, outbound, or both"
              },
              {
                "rule": "has(self.inbound) || !(has(self.archive) || has(self.pattern) || has(self.pollInterval) || has(self.taken))",
                "message": "archive, pattern, pollInterval and taken are only allowed with inbound"
              },
              {
                "rule": "has(self.outbound) || !has(self.fileNameExpression)",
                "message": "fileNameExpression is only allowed with outbound"
              },
              {
                "rule": "!has(self.inbound) || ((!has(self.outbound) || self.inbound != self.outbound) && (!has(self.archive) || self.inbound != self.archive))",
                "message": "inbound must differ from outbound and archive, or files would be read again"
              },
              {
                "rule": "!has(self.archive) || !has(self.taken) || self.taken == 'Archive'",
                "message": "archive is only allowed with taken: Archive"
              }
            ],
            "properties": {
              "host": {
                "type": "string",
                "minLength": 1,
                "maxLength": 253,
                "pattern": "^[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?$",
                "description": "Name or address of the server."
              },
              "port": {
                "type": "integer",
                "minimum": 1,
                "maximum": 65535,
                "description": "Port. Default: 22."
              },
              "secretRef": {
                "type": "object",
                "description": "Secret with the key `username`, and `ssh-privatekey` (with `passphrase` where it has one), `password`, or both.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the Secret."
                  }
                }
              },
              "hostKeys": {
                "type": "array",
                "minItems": 1,
                "maxItems": 8,
                "description": "Public host keys of the server, as `ssh-keyscan HOST` prints them after the host name. Nothing is sent to a server that has none of them. List several during a key rotation.",
                "items": {
                  "type": "string",
                  "minLength": 20,
                  "maxLength": 2048,
                  "pattern": "^(ssh-ed25519|ecdsa-sha2-nistp(256|384|521)|ssh-rsa) [A-Za-z0-9+/]+={0,2}( .*)?$",
                  "description": "Key type and key, e.g. `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI…`."
                }
              },
              "inbound": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that is polled, an absolute path or one relative to the user's login directory."
              },
              "outbound": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that files are written to."
              },
              "taken": {
                "type": "string",
                "enum": [
                  "Archive",
                  "Delete"
                ],
                "description": "Whether a processed file is moved to `archive` or deleted. Default: Archive."
              },
              "archive": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Directory that processed files are moved to. Default: `.archive` within inbound."
              },
              "pattern": {
                "type": "string",
                "minLength": 1,
                "maxLength": 256,
                "description": "File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`."
              },
              "pollInterval": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Time between polls, e.g. `1m`. Default: `30s`."
              },
              "fileNameExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format."
              }
            }
          },
          "amqp": {
            "type": "object",
            "description": "A queue to consume from or an exchange to publish to on an external RabbitMQ.",
            "required": [
              "secretRef"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.queue) || has(self.exchange) || has(self.routingKey)",
                "message": "amqp needs a queue to read, or an exchange or a routingKey to publish with"
              }
            ],
            "properties": {
              "secretRef": {
                "type": "object",
                "description": "Secret with the key `uri` (`amqp://user:password@host:port/vhost` or `amqps://…`).",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the Secret."
                  }
                }
              },
              "queue": {
                "type": "string",
                "minLength": 1,
                "maxLength": 255,
                "description": "Queue to consume from. For a destination without exchange and routingKey, the queue to publish to. It must exist."
              },
              "exchange": {
                "type": "string",
                "minLength": 1,
                "maxLength": 255,
                "description": "Exchange to publish to. It must exist. Default: the default exchange, whose routing keys are queue names."
              },
              "routingKey": {
                "type": "string",
                "maxLength": 255,
                "description": "Routing key of published messages, unless the destination sets one. Default: the queue name."
              }
            }
          },
          "as2": {
            "type": "object",
            "description": "A partner that exchanges files by AS2 (RFC 4130): messages are signed, encrypted, sent over HTTP and acknowledged by a signed receipt (MDN).\nThe partner posts to `/as2` on our HTTP service.",
            "required": [
              "from",
              "to",
              "secretRef"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.certificates) || has(self.certificatesFrom)",
                "message": "as2 needs the certificates of the partner: set certificates or certificatesFrom"
              }
            ],
            "properties": {
              "url": {
                "type": "string",
                "minLength": 8,
                "maxLength": 1024,
                "pattern": "^https?://[^\\s/?#@]+(/[^\\s#]*)?$",
                "description": "URL at which the partner receives messages. Default: none, the partner only sends."
              },
              "receipt": {
                "type": "object",
                "description": "Requests asynchronous receipts (MDNs), which the partner posts to us after responding. A document is delivered once its receipt arrives. Default: receipts are returned in the HTTP response.",
                "required": [
                  "url"
                ],
                "properties": {
                  "url": {
                    "type": "string",
                    "minLength": 8,
                    "maxLength": 1024,
                    "pattern": "^https?://[^\\s/?#@]+(/[^\\s#]*)?$",
                    "description": "URL at which the partner reaches `/as2` on our HTTP service."
                  },
                  "expectWithin": {
                    "type": "string",
                    "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                    "maxLength": 9,
                    "description": "Time within which a receipt must arrive. After that it is overdue and the message is resent, as after any failed attempt. Default: 1h."
                  }
                }
              },
              "receiptHosts": {
                "type": "array",
                "maxItems": 4,
                "description": "Hosts to which the partner may ask us to post receipts, in addition to the host of `url`, e.g. `mdn.acme.example`.",
                "items": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 253,
                  "pattern": "^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$",
                  "description": "Name or IPv4 address, without port."
                }
              },
              "from": {
                "type": "string",
                "minLength": 1,
                "maxLength": 128,
                "pattern": "^[ -~]+$",
                "description": "Our AS2 name: AS2-From of outbound messages, AS2-To of inbound ones. Case-sensitive, without quotes."
              },
              "to": {
                "type": "string",
                "minLength": 1,
                "maxLength": 128,
                "pattern": "^[ -~]+$",
                "description": "AS2 name of the partner: AS2-To of outbound messages, AS2-From of inbound ones."
              },
              "secretRef": {
                "type": "object",
                "description": "Secret with our private key and certificate in PEM, as `tls.key` and `tls.crt` (the layout of cert-manager). Each may hold several during a rotation: the first key signs, and all keys decrypt.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the Secret."
                  }
                }
              },
              "certificates": {
                "type": "array",
                "minItems": 1,
                "maxItems": 4,
                "description": "Certificates of the partner. List several during a rotation: signatures from any of them are accepted, and outbound messages are encrypted for the first valid one.",
                "items": {
                  "type": "string",
                  "minLength": 64,
                  "maxLength": 16384,
                  "description": "One certificate in PEM, which begins with `-----BEGIN CERTIFICATE-----`."
                }
              },
              "certificatesFrom": {
                "type": "object",
                "description": "Source of additional partner certificates. Changes there take effect without editing the Connector.",
                "required": [
                  "configMap"
                ],
                "properties": {
                  "configMap": {
                    "type": "object",
                    "description": "ConfigMap with the partner's certificate files, in PEM or DER: `kubectl create configmap acme --from-file=2026.cer`. All keys are used, in\nname order.",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 253,
                        "description": "Name of the ConfigMap in this namespace."
                      }
                    }
                  }
                }
              },
              "signature": {
                "type": "string",
                "maxLength": 7,
                "pattern": "^SHA-(1|256|384|512)$",
                "description": "Hash algorithm for signing outbound messages: `SHA-1`, `SHA-256`, `SHA-384` or `SHA-512`. Default: `SHA-256`."
              },
              "encryption": {
                "type": "string",
                "maxLength": 10,
                "pattern": "^(AES(128|192|256)-CBC|3DES|None)$",
                "description": "Cipher for outbound messages: `AES128-CBC`, `AES192-CBC`, `AES256-CBC`, `3DES` or `None`. `None` also allows unencrypted inbound messages. Default: `AES128-CBC`."
              },
              "compression": {
                "type": "string",
                "enum": [
                  "None",
                  "ZLIB"
                ],
                "description": "Whether outbound messages are compressed (RFC 5402). Compressed inbound messages are always accepted. Default: None."
              }
            }
          },
          "mail": {
            "type": "object",
            "description": "An SMTP server for sending the notifications of SLAPolicies.",
            "required": [
              "host",
              "from"
            ],
            "properties": {
              "host": {
                "type": "string",
                "minLength": 1,
                "maxLength": 253,
                "pattern": "^[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?$",
                "description": "Name or address of the server."
              },
              "port": {
                "type": "integer",
                "minimum": 1,
                "maximum": 65535,
                "description": "Port. Default: 587, or 465 with `tls: Implicit`."
              },
              "tls": {
                "type": "string",
                "enum": [
                  "StartTLS",
                  "Implicit",
                  "None"
                ],
                "description": "StartTLS: the connection must be upgraded to TLS before anything is sent. Implicit: TLS from the start. None: no encryption, and no credentials are sent. Default: StartTLS."
              },
              "secretRef": {
                "type": "object",
                "description": "Secret with the keys `username` and `password`, and `ca.crt` if the server uses a private CA. Default: no login.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the Secret."
                  }
                }
              },
              "from": {
                "type": "string",
                "minLength": 3,
                "maxLength": 320,
                "pattern": "^([^<>\\r\\n]* <[^\\s@<>]+@[^\\s@<>]+>|[^\\s@<>]+@[^\\s@<>]+)$",
                "description": "Sender, e.g. `Crossdock <crossdock@example.com>`."
              }
            }
          },
          "timeout": {
            "type": "string",
            "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
            "maxLength": 9,
            "description": "Timeout of one attempt, e.g. `10s`; at most 10m. Default: `10s`."
          },
          "limits": {
            "type": "object",
            "description": "Limits on the load on the system, across all pods.",
            "properties": {
              "ratePerSecond": {
                "type": "integer",
                "minimum": 1,
                "maximum": 100000,
                "description": "Deliveries per second. Default: no limit."
              },
              "concurrency": {
                "type": "integer",
                "minimum": 1,
                "maximum": 1000,
                "description": "Maximum concurrent deliveries; each pod gets at least one. For a source queue, the number of unacknowledged messages per pod. Default: 8 (amqp: 400)."
              }
            }
          },
          "links": {
            "type": "array",
            "maxItems": 8,
            "description": "Links to the system's web UI. The console shows them on transactions and documents that carry the key.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One link.",
              "required": [
                "name",
                "keyName",
                "url"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Label of the link, e.g. `ERP`."
                },
                "keyName": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Business key (see `spec.keys` of DocumentType) that identifies the page, e.g. `purchaseOrder`."
                },
                "url": {
                  "type": "string",
                  "maxLength": 512,
                  "pattern": "^https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?/[^{}\\s]*[{]value[}][^{}\\s]*$",
                  "description": "An http or https URL with `{value}` after the host, which is replaced by the encoded value of the key, e.g. `https://erp.example.com/orders/{value}`."
                }
              }
            }
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Has no effect; left over from 0.1.0. A Connector can be referenced only in its own namespace, where its Secrets are.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "DocumentType": {
    "type": "object",
    "description": "A DocumentType defines one version of a canonical business document: its JSON Schema, business keys and rules.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `DocumentType`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Schema and rules of the document.",
        "required": [
          "name",
          "version",
          "json"
        ],
        "properties": {
          "name": {
            "type": "string",
            "minLength": 1,
            "maxLength": 63,
            "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
            "description": "Name without version, e.g. `ship-notice`. Its documents are events of type `<name>.v<version>`. Immutable.",
            "x-kubernetes-validations": [
              {
                "rule": "self == oldSelf",
                "message": "name is immutable: create a new DocumentType"
              }
            ]
          },
          "version": {
            "type": "integer",
            "minimum": 1,
            "maximum": 9999,
            "description": "Version. For a breaking change, create a new DocumentType with the next version. Immutable.",
            "x-kubernetes-validations": [
              {
                "rule": "self == oldSelf",
                "message": "version is immutable: create a new DocumentType with the next version"
              }
            ]
          },
          "compatibility": {
            "type": "string",
            "enum": [
              "None",
              "Backward",
              "Forward",
              "Full"
            ],
            "description": "Required compatibility with the previous version, the next lower one of the same name in this namespace. Backward: readers of this version\naccept all documents of the previous one. Forward: readers of the previous version accept all documents of this one. Full: both. None: not\nchecked. Default: None."
          },
          "json": {
            "type": "object",
            "description": "The canonical form. Exactly one of schema and configMapKeyRef.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.schema) != has(self.configMapKeyRef)",
                "message": "json needs exactly one of schema, configMapKeyRef"
              }
            ],
            "properties": {
              "schema": {
                "type": "object",
                "x-kubernetes-preserve-unknown-fields": true,
                "description": "JSON Schema (2020-12) of the document. In addition to the standard formats, `gtin`, `gln` and `sscc` verify length and check digit. The schema also shapes mapping results: a single-element list stays a list, and a decimal becomes a number where one is required."
              },
              "configMapKeyRef": {
                "type": "object",
                "description": "ConfigMap key that holds the JSON Schema as JSON.",
                "required": [
                  "name",
                  "key"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "description": "Name of the ConfigMap in this namespace."
                  },
                  "key": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 253,
                    "pattern": "^[-._a-zA-Z0-9]+$",
                    "description": "Key in the ConfigMap."
                  }
                }
              }
            }
          },
          "keys": {
            "type": "array",
            "maxItems": 16,
            "description": "Business keys by which documents are found, joined to processes and traced.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One business key; it may have several values in one document.",
              "required": [
                "name",
                "expression"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z][A-Za-z0-9]*$",
                  "description": "Name of the key in camelCase, the same in all types that share it, e.g. `purchaseOrder`."
                },
                "expression": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 16384,
                  "description": "JSONata over the document; returns one value or many."
                }
              }
            }
          },
          "revision": {
            "type": "object",
            "description": "Treats documents with the same key as revisions of one another. A document with the same key and sequence is dropped as a duplicate, or\nparked as a conflict if its content differs. One with an older sequence is superseded. Default: every document is independent.",
            "required": [
              "keyExpression"
            ],
            "properties": {
              "keyExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata that returns the key shared by all revisions, e.g. `shipmentNumber`. A document for which it returns nothing is rejected."
              },
              "sequenceExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata that returns the order of revisions: an integer, or a sortable string such as a timestamp. Default: all have the same sequence, so a repeat is a duplicate."
              },
              "actionExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata that returns Create, Replace, Amend, Cancel or Reverse. Default: Create."
              }
            }
          },
          "rules": {
            "type": "array",
            "maxItems": 64,
            "description": "Business rules, checked after the schema and before any further mapping. A synchronous sender gets all violations in the response.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One rule.",
              "required": [
                "name",
                "when",
                "messageExpression"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[A-Z][A-Za-z0-9]*$",
                  "description": "Name in CamelCase, used as the code of the rule's violations, e.g. `OrderIsOpen`."
                },
                "each": {
                  "type": "string",
                  "maxLength": 512,
                  "pattern": "^(/([^~/]|~[01])*)*$",
                  "description": "JSON pointer to a list. The rule is evaluated for each element, with `$document` as the whole document. Nested lists are traversed: `/orders/lines` means all lines of all orders. Default: evaluated once for the document."
                },
                "when": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 16384,
                  "description": "JSONata condition. The rule is violated if the result is truthy, as in a JSONata `?` condition: `lines[quantity <= 0]` is truthy if there is such a line."
                },
                "messageExpression": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 16384,
                  "description": "JSONata that returns the message for the sender."
                },
                "field": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 512,
                  "pattern": "^[^\\s]+$",
                  "description": "Field that the violation is reported on: a JSON pointer, or a name within the element. Default: the element or document."
                },
                "severity": {
                  "type": "string",
                  "enum": [
                    "Reject",
                    "Warn"
                  ],
                  "description": "Reject: the document is refused. Warn: it passes with a warning. Default: Reject."
                }
              }
            }
          },
          "sensitive": {
            "type": "array",
            "maxItems": 64,
            "description": "Fields to redact in every view, as JSON pointers that traverse lists: `/orders/contact` is the contact of every order. In outbound payloads\nof any format, the values of these fields are redacted wherever they occur. Values that a mapping derived from them, such as substrings, and\nvalues shorter than three characters remain visible. Default: none.",
            "x-kubernetes-list-type": "set",
            "items": {
              "type": "string",
              "minLength": 2,
              "maxLength": 512,
              "pattern": "^(/([^~/]|~[01])+)+$",
              "description": "One JSON pointer."
            }
          },
          "retention": {
            "type": "string",
            "maxLength": 16,
            "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
            "description": "How long documents are kept after arrival, with their payloads, journal and accounts, e.g. `400d`. Only finished documents are deleted.\nDocuments of a business transaction are kept while it is open, and for the longest retention among the types of its process. Data that never\ngot a type is kept for the longest retention set on any type. A file with several documents is deleted with the last of them, or with the\nfirst whose type has `sensitive` fields. Default: forever."
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Namespaces whose resources may reference this type. Default: this namespace only.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "ReferenceTable": {
    "type": "object",
    "description": "A ReferenceTable holds rows that mappings and rules look up with `$reference(\"<name>\", key)`. A static table takes its rows from exactly one\nof inline, configMap and file. A live table is stored in PostgreSQL and maintained by documents (events) and a list read from a system\n(seed).",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `ReferenceTable`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Key and rows.",
        "required": [
          "key"
        ],
        "x-kubernetes-validations": [
          {
            "rule": "[has(self.inline), has(self.configMap), has(self.file), has(self.events) || has(self.seed)].filter(x, x).size() == 1",
            "message": "a ReferenceTable needs exactly one of inline, configMap, file, or events and seed of a live table"
          },
          {
            "rule": "!has(self.validity) || !(has(self.events) || has(self.seed))",
            "message": "validity is not allowed in a live table"
          },
          {
            "rule": "has(self.events) || has(self.seed) || !(has(self.reserveFor) || has(self.staleAfter) || has(self.whenStale) || has(self.serve))",
            "message": "reserveFor, staleAfter, whenStale and serve are only allowed in a live table, which has events or seed"
          },
          {
            "rule": "!has(self.allowedNamespaces) || !(has(self.events) || has(self.seed))",
            "message": "a live table cannot be shared, because its rows belong to its own namespace"
          }
        ],
        "properties": {
          "key": {
            "type": "array",
            "minItems": 1,
            "maxItems": 8,
            "description": "Columns that identify a row, in the order in which their values are passed to `$reference`. Immutable.",
            "x-kubernetes-list-type": "atomic",
            "x-kubernetes-validations": [
              {
                "rule": "self == oldSelf",
                "message": "key is immutable, because expressions give its values in that order: create a new ReferenceTable"
              },
              {
                "rule": "self.all(x, self.exists_one(y, y == x))",
                "message": "a column may be named only once in key"
              }
            ],
            "items": {
              "type": "string",
              "minLength": 1,
              "maxLength": 128,
              "description": "Name of a column."
            }
          },
          "validity": {
            "type": "object",
            "description": "Allows several rows per key, each valid for a period. `$referenceAt(\"<name>\", key, date)` returns the row for that date, `$reference` the row for today (UTC). Static tables only.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.from) || has(self.to)",
                "message": "validity needs from, to, or both"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "minLength": 1,
                "maxLength": 128,
                "description": "Column with the first day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no start."
              },
              "to": {
                "type": "string",
                "minLength": 1,
                "maxLength": 128,
                "description": "Column with the last day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no end."
              }
            }
          },
          "inline": {
            "type": "object",
            "description": "Rows written here.",
            "required": [
              "rows"
            ],
            "properties": {
              "rows": {
                "type": "array",
                "maxItems": 5000,
                "description": "The rows. Each has a value in every key column.",
                "items": {
                  "type": "object",
                  "x-kubernetes-preserve-unknown-fields": true,
                  "description": "One row, keyed by column name."
                }
              }
            }
          },
          "configMap": {
            "type": "object",
            "description": "Rows from a ConfigMap.",
            "required": [
              "name",
              "key"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 253,
                "description": "Name of the ConfigMap in this namespace."
              },
              "key": {
                "type": "string",
                "minLength": 1,
                "maxLength": 253,
                "pattern": "^[-._a-zA-Z0-9]+$",
                "description": "Key that holds CSV with a header line or a JSON array of objects."
              }
            }
          },
          "file": {
            "type": "object",
            "description": "Rows from a file.",
            "required": [
              "path"
            ],
            "properties": {
              "path": {
                "type": "string",
                "minLength": 1,
                "maxLength": 1024,
                "description": "Path, relative to the manifest, of a file with CSV (with a header line) or a JSON array of objects. Only for running or checking a folder; in a cluster, use `configMap`."
              }
            }
          },
          "events": {
            "type": "array",
            "minItems": 1,
            "maxItems": 16,
            "description": "Documents that maintain the rows. A row is computed by applying these expressions in list order and, within one entry, in the order in which\nthe documents were accepted. The result therefore does not depend on the order in which documents arrive, or how often. A revision takes the\nplace of the document that it replaces, and a document with the action Cancel contributes nothing.",
            "items": {
              "type": "object",
              "description": "How documents of one type change rows.",
              "required": [
                "documentTypeRef",
                "keyExpression",
                "expression"
              ],
              "properties": {
                "documentTypeRef": {
                  "type": "object",
                  "description": "Canonical type of the documents, from any sender.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "each": {
                  "type": "string",
                  "maxLength": 256,
                  "pattern": "^(/([^~/]|~[01])*)+$",
                  "description": "JSON pointer to an array whose elements are separate events, e.g. `/orders`, or `/orders/lines` for all lines of all orders. Default: the document is one event."
                },
                "keyExpression": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 16384,
                  "description": "JSONata over the event (`$document` is the whole document) that returns the key of the row: a value, or a list of values for a multi-column key. If it returns nothing, the event affects no row."
                },
                "expression": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 65536,
                  "description": "JSONata over the event that returns the row. `$row` is the current row (undefined if there is none), `$document` the whole document, `$partner` the name of the Partner that sent it. Key columns are added. If it returns nothing, the row is deleted."
                },
                "reserve": {
                  "type": "string",
                  "enum": [
                    "OnValidated"
                  ],
                  "description": "OnValidated: the event takes effect as soon as its document passes its rules, while the sender waits, and no other document can change the\nrows that the rules read meanwhile. If two documents claim the last 40 pieces, one is rejected. Default: the event takes effect when the\ndocument is accepted."
                }
              }
            }
          },
          "seed": {
            "type": "object",
            "description": "Initial rows that predate the installation, from a system's list endpoint. Read once, and again on demand (`crossdock tables seed`).",
            "required": [
              "connectorRef"
            ],
            "properties": {
              "connectorRef": {
                "type": "object",
                "description": "Connector with http.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the Connector."
                  }
                }
              },
              "http": {
                "type": "object",
                "description": "The GET request. The response is a JSON array of objects or NDJSON; further pages are found through its `Link` header with rel=\"next\".",
                "properties": {
                  "path": {
                    "type": "string",
                    "maxLength": 1024,
                    "pattern": "^/[^\\s#]*$",
                    "description": "Path appended to the URL of the Connector, starting with /. Default: the URL itself."
                  },
                  "rows": {
                    "type": "string",
                    "maxLength": 256,
                    "pattern": "^(/([^~/]|~[01])*)+$",
                    "description": "JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array."
                  }
                }
              }
            }
          },
          "reserveFor": {
            "type": "string",
            "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
            "maxLength": 9,
            "description": "How long a reservation lasts if its document is never accepted, e.g. because the sender disconnected. Default: 15m."
          },
          "staleAfter": {
            "type": "string",
            "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
            "maxLength": 9,
            "description": "How far out of date the table may be before it becomes unavailable, because events are waiting to be applied or PostgreSQL is down. At least `10s`. Default: rows are used regardless of lag, but not while PostgreSQL is down."
          },
          "whenStale": {
            "type": "string",
            "enum": [
              "Refuse",
              "AcceptProvisionally"
            ],
            "description": "What happens to a document whose rules need the table while it is unavailable. Refuse: HTTP senders get 503 with Retry-After, and files\nwait. AcceptProvisionally: it is accepted with a warning, and the rules are checked before it is routed. Default: Refuse."
          },
          "serve": {
            "type": "object",
            "description": "Lets partners query rows with `GET /tables/<name>` and `GET /tables/<name>/<key>`, using the same credentials as for posting documents.",
            "required": [
              "fields"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.owner) != has(self.everyone)",
                "message": "serve needs exactly one of owner, everyone"
              }
            ],
            "properties": {
              "owner": {
                "type": "object",
                "description": "Each partner sees only its own rows.",
                "required": [
                  "column"
                ],
                "properties": {
                  "column": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 128,
                    "description": "Column that identifies the owner of the row."
                  },
                  "identifier": {
                    "type": "object",
                    "description": "The column holds an identifier of the Partner. Default: it holds the name of the Partner.",
                    "required": [
                      "scheme"
                    ],
                    "properties": {
                      "scheme": {
                        "type": "string",
                        "enum": [
                          "GLN",
                          "X12",
                          "EDIFACT",
                          "DUNS",
                          "System"
                        ],
                        "description": "Scheme of the identifier."
                      },
                      "qualifier": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 4,
                        "description": "Qualifier of the identifier. Default: any."
                      },
                      "system": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "description": "Name of the system, for scheme System. Default: any."
                      }
                    }
                  }
                }
              },
              "everyone": {
                "type": "object",
                "description": "Every partner sees every row."
              },
              "fields": {
                "type": "array",
                "minItems": 1,
                "maxItems": 64,
                "description": "Columns to expose, including all nested content. No other columns are returned.",
                "x-kubernetes-list-type": "set",
                "items": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Name of a column."
                }
              },
              "ratePerSecond": {
                "type": "integer",
                "minimum": 1,
                "maximum": 10000,
                "description": "Requests per second allowed per partner and pod. Further requests get 429. Default: 20."
              }
            }
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Namespaces whose resources may reference this table. Default: this namespace only.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "Mapping": {
    "type": "object",
    "description": "A Mapping is a JSONata expression that transforms a document from one form to another, together with its tests.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Mapping`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Input, output, expression and tests.",
        "required": [
          "from",
          "to",
          "expression"
        ],
        "x-kubernetes-validations": [
          {
            "rule": "has(self.from.documentTypeRef) || has(self.to.documentTypeRef)",
            "message": "a Mapping needs a documentTypeRef on at least one side, because partners exchange documents through the canonical form"
          }
        ],
        "properties": {
          "from": {
            "type": "object",
            "description": "What the expression reads. Exactly one of documentTypeRef, x12, edifact, csv, fixed, xml and resolution.",
            "x-kubernetes-validations": [
              {
                "rule": "[has(self.documentTypeRef), has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.resolution)].filter(x, x).size() == 1",
                "message": "a side of a Mapping needs exactly one of documentTypeRef, x12, edifact, csv, fixed, xml; the input side may also be a resolution"
              }
            ],
            "properties": {
              "documentTypeRef": {
                "type": "object",
                "description": "A document type: a canonical one, or the JSON of a system or partner.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the DocumentType."
                  }
                }
              },
              "x12": {
                "type": "object",
                "description": "An X12 transaction as the codec reads or writes it.",
                "required": [
                  "transaction"
                ],
                "properties": {
                  "transaction": {
                    "type": "string",
                    "pattern": "^[0-9]{3}$",
                    "maxLength": 3,
                    "description": "Transaction set, three digits, quoted: `856`."
                  },
                  "version": {
                    "type": "string",
                    "pattern": "^00[3-8][0-9]{3}$",
                    "maxLength": 6,
                    "description": "Version that the mapping reads, six digits, quoted. Informational: inbound documents are not checked against it. Default: any."
                  }
                }
              },
              "edifact": {
                "type": "object",
                "description": "An EDIFACT message as the codec reads or writes it.",
                "required": [
                  "message"
                ],
                "properties": {
                  "message": {
                    "type": "string",
                    "pattern": "^[A-Z]{6}$",
                    "maxLength": 6,
                    "description": "Message type: `DESADV`."
                  },
                  "directory": {
                    "type": "string",
                    "pattern": "^D\\.[0-9]{2}[A-Z]$",
                    "maxLength": 5,
                    "description": "Directory that the mapping reads, which determines the numbers of segment groups, e.g. `D.96A`. Informational: inbound documents are not checked against it. Default: any."
                  }
                }
              },
              "csv": {
                "type": "object",
                "description": "Rows of a CSV file, as the terms of a partner declare them."
              },
              "fixed": {
                "type": "object",
                "description": "Lines of fixed width, as the terms of a partner declare them."
              },
              "xml": {
                "type": "object",
                "description": "An XML document as the codec reads or writes it.",
                "properties": {
                  "root": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 64,
                    "pattern": "^[A-Za-z_][A-Za-z0-9._-]*$",
                    "description": "Name of the root element without prefix: `Invoice`. Default: any."
                  }
                }
              },
              "resolution": {
                "type": "object",
                "description": "A user's decision on an exception, with the documents that the match compared: `resolution`, `by`, `reason`, `at`, `key`, `partners`, `exception`, `line`, `documents.ordered` and so on."
              }
            }
          },
          "to": {
            "type": "object",
            "description": "What the expression produces. Exactly one of documentTypeRef, x12, edifact, csv, fixed and xml. With a document type, its schema ensures that a single-element list stays a list.",
            "x-kubernetes-validations": [
              {
                "rule": "[has(self.documentTypeRef), has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml)].filter(x, x).size() == 1",
                "message": "a side of a Mapping needs exactly one of documentTypeRef, x12, edifact, csv, fixed, xml"
              }
            ],
            "properties": {
              "documentTypeRef": {
                "type": "object",
                "description": "A document type: a canonical one, or the JSON of a system or partner.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the DocumentType."
                  }
                }
              },
              "x12": {
                "type": "object",
                "description": "An X12 transaction as the codec reads or writes it.",
                "required": [
                  "transaction"
                ],
                "properties": {
                  "transaction": {
                    "type": "string",
                    "pattern": "^[0-9]{3}$",
                    "maxLength": 3,
                    "description": "Transaction set, three digits, quoted: `856`."
                  },
                  "version": {
                    "type": "string",
                    "pattern": "^00[3-8][0-9]{3}$",
                    "maxLength": 6,
                    "description": "Version that the mapping writes, six digits, quoted. A Partner that uses it with another version causes a warning. Default: any."
                  }
                }
              },
              "edifact": {
                "type": "object",
                "description": "An EDIFACT message as the codec reads or writes it.",
                "required": [
                  "message"
                ],
                "properties": {
                  "message": {
                    "type": "string",
                    "pattern": "^[A-Z]{6}$",
                    "maxLength": 6,
                    "description": "Message type: `DESADV`."
                  },
                  "directory": {
                    "type": "string",
                    "pattern": "^D\\.[0-9]{2}[A-Z]$",
                    "maxLength": 5,
                    "description": "Directory that the mapping writes, which determines the numbers of segment groups, e.g. `D.96A`. A Partner that uses it with another directory causes a warning. Default: any."
                  }
                }
              },
              "csv": {
                "type": "object",
                "description": "Rows of a CSV file, as the terms of a partner declare them."
              },
              "fixed": {
                "type": "object",
                "description": "Lines of fixed width, as the terms of a partner declare them."
              },
              "xml": {
                "type": "object",
                "description": "An XML document as the codec reads or writes it.",
                "properties": {
                  "root": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 64,
                    "pattern": "^[A-Za-z_][A-Za-z0-9._-]*$",
                    "description": "Name of the root element without prefix: `Invoice`. Default: any."
                  }
                }
              }
            }
          },
          "expression": {
            "type": "string",
            "minLength": 1,
            "maxLength": 131072,
            "description": "JSONata over the input. `$partner` is the name of the Partner that sent the document or, in a Partner's terms, of that Partner. Additional functions: `$reference(table, key)` and those for decimals (`$decimalAdd` …), units (`$convertUnit`), GS1 numbers (`$gtin` …) and UUIDs."
          },
          "tests": {
            "type": "array",
            "maxItems": 64,
            "description": "Test cases, run before a plan with this mapping is activated. If one fails, the last good plan stays active.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One case. Exactly one of expect and expectError.",
              "required": [
                "name",
                "input"
              ],
              "oneOf": [
                {
                  "required": [
                    "expect"
                  ]
                },
                {
                  "required": [
                    "expectError"
                  ]
                }
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "What the case shows."
                },
                "input": {
                  "x-kubernetes-preserve-unknown-fields": true,
                  "description": "What the expression reads: the document, or an X12 transaction or EDIFACT message as the codec reads it."
                },
                "partner": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Name of the Partner that `$partner` stands for. Default: none."
                },
                "expect": {
                  "x-kubernetes-preserve-unknown-fields": true,
                  "description": "Expected result. `match` determines whether additional fields are allowed."
                },
                "match": {
                  "type": "string",
                  "enum": [
                    "Partial",
                    "Exact"
                  ],
                  "description": "`Partial`: the result may have fields that are not in `expect`, but lists must have the same length. `Exact`: the result must equal `expect`. Default: Partial."
                },
                "expectError": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "pattern": "^[A-Za-z0-9._-]+$",
                  "description": "Class or code of the expected error, e.g. `ReferenceDataMissing`."
                }
              }
            }
          },
          "allowedNamespaces": {
            "type": "object",
            "description": "Namespaces whose resources may reference this Mapping. Default: this namespace only.",
            "required": [
              "from"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "has(self.selector) == (self.from == 'Selector')",
                "message": "allowedNamespaces.selector is required with from: Selector, and not allowed otherwise"
              }
            ],
            "properties": {
              "from": {
                "type": "string",
                "enum": [
                  "Same",
                  "All",
                  "Selector"
                ],
                "description": "Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector."
              },
              "selector": {
                "type": "object",
                "description": "Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.",
                "properties": {
                  "matchLabels": {
                    "type": "object",
                    "maxProperties": 16,
                    "description": "Labels that the namespace must have, all with these values.",
                    "additionalProperties": {
                      "type": "string",
                      "maxLength": 63,
                      "description": "Value of the label."
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "Integration": {
    "type": "object",
    "description": "An Integration routes documents from one source to one or more destinations.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Integration`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Source, destinations, and how deliveries are retried.",
        "required": [
          "source",
          "destinations"
        ],
        "properties": {
          "source": {
            "type": "object",
            "description": "Where documents come from. Exactly one of partners, http, connector, events and resolutions.",
            "x-kubernetes-validations": [
              {
                "rule": "[has(self.partners), has(self.http), has(self.connector), has(self.events), has(self.resolutions)].filter(x, x).size() == 1",
                "message": "source needs exactly one of partners, http, connector, events, resolutions"
              },
              {
                "rule": "(has(self.http) || has(self.connector) || has(self.resolutions)) == has(self.documentTypeRef)",
                "message": "documentTypeRef is required with http, connector or resolutions; partners and events take documentTypeRefs instead"
              },
              {
                "rule": "has(self.http) || has(self.connector) || has(self.resolutions) || !has(self.mappingRef)",
                "message": "mappingRef is only allowed with http, connector or resolutions, because documents from partners and events are already canonical"
              },
              {
                "rule": "!has(self.resolutions) || has(self.mappingRef)",
                "message": "a source of resolutions needs a mappingRef that turns each one into a document"
              }
            ],
            "properties": {
              "partners": {
                "type": "object",
                "description": "Canonical documents that partners send, whatever their channel and format.",
                "required": [
                  "documentTypeRefs"
                ],
                "properties": {
                  "documentTypeRefs": {
                    "type": "array",
                    "minItems": 1,
                    "maxItems": 32,
                    "description": "Document types to receive.",
                    "x-kubernetes-list-type": "map",
                    "x-kubernetes-list-map-keys": [
                      "name"
                    ],
                    "items": {
                      "type": "object",
                      "description": "One document type.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    }
                  }
                }
              },
              "http": {
                "type": "object",
                "description": "A Crossdock HTTP endpoint that one of our systems posts to.",
                "required": [
                  "path"
                ],
                "x-kubernetes-validations": [
                  {
                    "rule": "!self.path.matches('^/(as2|documents|healthz|metrics|readyz|state|tables)(/|$)')",
                    "message": "/as2, /documents, /healthz, /metrics, /readyz, /state and /tables are taken: choose another path"
                  }
                ],
                "properties": {
                  "path": {
                    "type": "string",
                    "maxLength": 512,
                    "pattern": "^/[A-Za-z0-9._~/-]*$",
                    "description": "Path of the endpoint, starting with /, e.g. `/orders`. Must not be /as2, /documents, /healthz, /metrics, /readyz, /state or /tables, or a path below them."
                  },
                  "auth": {
                    "type": "object",
                    "description": "How requests are authenticated. Exactly one of apiKey and hmac. Default: anyone who can reach the endpoint may post.",
                    "x-kubernetes-validations": [
                      {
                        "rule": "has(self.apiKey) != has(self.hmac)",
                        "message": "auth needs exactly one of apiKey, hmac"
                      }
                    ],
                    "properties": {
                      "apiKey": {
                        "type": "object",
                        "description": "A key in a header.",
                        "required": [
                          "secretKeyRef"
                        ],
                        "properties": {
                          "header": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z0-9-]+$",
                            "description": "Name of the header. Default: `X-API-Key`."
                          },
                          "secretKeyRef": {
                            "type": "object",
                            "description": "Secret key that holds the value.",
                            "required": [
                              "name",
                              "key"
                            ],
                            "properties": {
                              "name": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 253,
                                "description": "Name of the Secret in this namespace."
                              },
                              "key": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 253,
                                "pattern": "^[-._a-zA-Z0-9]+$",
                                "description": "Key in the Secret."
                              }
                            }
                          }
                        }
                      },
                      "hmac": {
                        "type": "object",
                        "description": "A signature `t=<unix seconds>,v1=<hex>`, where v1 is HMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once.",
                        "required": [
                          "secretKeyRef"
                        ],
                        "properties": {
                          "header": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 64,
                            "pattern": "^[A-Za-z0-9-]+$",
                            "description": "Name of the header with the signature. Default: `X-Crossdock-Signature`."
                          },
                          "secretKeyRef": {
                            "type": "object",
                            "description": "Secret key that holds the value.",
                            "required": [
                              "name",
                              "key"
                            ],
                            "properties": {
                              "name": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 253,
                                "description": "Name of the Secret in this namespace."
                              },
                              "key": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 253,
                                "pattern": "^[-._a-zA-Z0-9]+$",
                                "description": "Key in the Secret."
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                }
              },
              "connector": {
                "type": "object",
                "description": "A connector that is polled (directory, sftp, http) or subscribed to (amqp).",
                "required": [
                  "connectorRef"
                ],
                "properties": {
                  "connectorRef": {
                    "type": "object",
                    "description": "Connector with an inbound directory, a queue, or a list to poll.",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "description": "Name of the Connector."
                      }
                    }
                  }
                }
              },
              "events": {
                "type": "object",
                "description": "Documents that our own systems published, through the http or connector source or the reply of other Integrations.",
                "required": [
                  "documentTypeRefs"
                ],
                "properties": {
                  "documentTypeRefs": {
                    "type": "array",
                    "minItems": 1,
                    "maxItems": 32,
                    "description": "Document types to receive.",
                    "x-kubernetes-list-type": "map",
                    "x-kubernetes-list-map-keys": [
                      "name"
                    ],
                    "items": {
                      "type": "object",
                      "description": "One document type.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    }
                  }
                }
              },
              "resolutions": {
                "type": "object",
                "description": "Decisions that users make on the exceptions of a BusinessProcess. Each resolution that references this Integration arrives as one document. Repeating a decision on the same figures yields the same document, so it takes effect once.",
                "required": [
                  "businessProcessRef"
                ],
                "properties": {
                  "businessProcessRef": {
                    "type": "object",
                    "description": "The process.",
                    "required": [
                      "name"
                    ],
                    "properties": {
                      "name": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 63,
                        "description": "Name of the BusinessProcess."
                      }
                    }
                  }
                }
              },
              "documentTypeRef": {
                "type": "object",
                "description": "Canonical type of incoming documents, after mapping. Only with http, connector or resolutions.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the DocumentType."
                  }
                }
              },
              "mappingRef": {
                "type": "object",
                "description": "Mapping from incoming data to the canonical type. Only with http, connector or resolutions; required with resolutions. Default: none, the data is already canonical.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the Mapping."
                  }
                }
              }
            }
          },
          "destinations": {
            "type": "array",
            "minItems": 1,
            "maxItems": 32,
            "description": "Where each document goes. Each destination has its own queue, retries and delivery record (account).",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One destination. Exactly one of system and partner.",
              "required": [
                "name"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "has(self.system) != has(self.partner)",
                  "message": "a destination needs exactly one of system, partner"
                },
                {
                  "rule": "has(self.system) || !has(self.mappingRef)",
                  "message": "mappingRef is only allowed with system; for a partner, set the mapping in its terms"
                },
                {
                  "rule": "has(self.system) || !has(self.outcomes)",
                  "message": "outcomes are only allowed with system; for a partner, set http.outcomes in its Connector"
                },
                {
                  "rule": "has(self.system) || !has(self.reply)",
                  "message": "reply is only allowed with system, because a partner replies with separate documents"
                }
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                  "description": "Name within the integration, a DNS label. It is part of the queue name, so renaming creates a new destination."
                },
                "when": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 16384,
                  "description": "JSONata condition over the canonical document. The document goes to this destination if the result is truthy, as in a JSONata `?` condition. Default: always."
                },
                "mappingRef": {
                  "type": "object",
                  "description": "Mapping from the canonical document to the JSON that the system expects. Default: the canonical document is sent unchanged.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the Mapping."
                    }
                  }
                },
                "system": {
                  "type": "object",
                  "description": "One of our systems.",
                  "required": [
                    "connectorRef"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "[has(self.http), has(self.directory), has(self.sftp), has(self.amqp)].filter(x, x).size() <= 1",
                      "message": "a system takes at most one of http, directory, sftp, amqp: use the one that matches its Connector"
                    }
                  ],
                  "properties": {
                    "connectorRef": {
                      "type": "object",
                      "description": "Connector of the system.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the Connector."
                        }
                      }
                    },
                    "http": {
                      "type": "object",
                      "description": "The request, for a Connector with http.",
                      "x-kubernetes-validations": [
                        {
                          "rule": "!has(self.path) || !has(self.pathExpression)",
                          "message": "set at most one of path, pathExpression"
                        }
                      ],
                      "properties": {
                        "method": {
                          "type": "string",
                          "enum": [
                            "POST",
                            "PUT",
                            "PATCH"
                          ],
                          "description": "HTTP method. Default: POST."
                        },
                        "path": {
                          "type": "string",
                          "maxLength": 1024,
                          "pattern": "^/[^\\s#]*$",
                          "description": "Path appended to the URL of the Connector, starting with /. Default: the URL itself."
                        },
                        "pathExpression": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 16384,
                          "description": "JSONata over the canonical document that returns the path, beginning with /."
                        }
                      }
                    },
                    "directory": {
                      "type": "object",
                      "description": "The file, for a Connector with directory.",
                      "properties": {
                        "fileNameExpression": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 16384,
                          "description": "JSONata over the canonical document that returns the file name. Default: the Connector's setting."
                        }
                      }
                    },
                    "sftp": {
                      "type": "object",
                      "description": "The file, for a Connector with sftp.",
                      "properties": {
                        "fileNameExpression": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 16384,
                          "description": "JSONata over the canonical document that returns the file name. Default: the Connector's setting."
                        }
                      }
                    },
                    "amqp": {
                      "type": "object",
                      "description": "The message, for a Connector with amqp.",
                      "x-kubernetes-validations": [
                        {
                          "rule": "!has(self.routingKey) || !has(self.routingKeyExpression)",
                          "message": "set at most one of routingKey, routingKeyExpression"
                        }
                      ],
                      "properties": {
                        "routingKey": {
                          "type": "string",
                          "maxLength": 255,
                          "description": "Routing key. Default: the Connector's routing key."
                        },
                        "routingKeyExpression": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 16384,
                          "description": "JSONata over the canonical document that returns the routing key."
                        }
                      }
                    }
                  }
                },
                "partner": {
                  "type": "object",
                  "description": "A partner, selected by the identifier that `expression` returns. The partner's terms determine format, mapping and channel.",
                  "required": [
                    "identifier",
                    "expression"
                  ],
                  "properties": {
                    "identifier": {
                      "type": "object",
                      "description": "Which kind of identifier the expression returns.",
                      "required": [
                        "scheme"
                      ],
                      "x-kubernetes-validations": [
                        {
                          "rule": "(self.scheme == 'System') == has(self.system)",
                          "message": "system is required with scheme System, and not allowed otherwise"
                        },
                        {
                          "rule": "self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)",
                          "message": "scheme X12 needs the ISA qualifier of two characters, e.g. ZZ"
                        },
                        {
                          "rule": "self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)",
                          "message": "qualifier is only allowed with the schemes X12 and EDIFACT"
                        }
                      ],
                      "properties": {
                        "scheme": {
                          "type": "string",
                          "enum": [
                            "GLN",
                            "X12",
                            "EDIFACT",
                            "DUNS",
                            "System"
                          ],
                          "description": "Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems."
                        },
                        "qualifier": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 4,
                          "pattern": "^[A-Z0-9]+$",
                          "description": "X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional."
                        },
                        "system": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                          "description": "Scheme System only: name of our own system whose number this is, e.g. `erp`."
                        }
                      }
                    },
                    "expression": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 16384,
                      "description": "JSONata over the canonical document that returns the value of the identifier, e.g. `supplierCode`."
                    }
                  }
                },
                "outcomes": {
                  "type": "array",
                  "maxItems": 32,
                  "description": "Rules that classify the response. The first whose `when` is true applies. Default, by status: 2xx Delivered; 401, 403, 407, 408, 409, 425,\n429 and 5xx Retry; others DeadLetter.",
                  "items": {
                    "type": "object",
                    "description": "One outcome rule.",
                    "required": [
                      "when",
                      "result"
                    ],
                    "x-kubernetes-validations": [
                      {
                        "rule": "!has(self.after) || self.result == 'Retry'",
                        "message": "after is only allowed with result: Retry"
                      },
                      {
                        "rule": "!has(self.owner) || self.result in ['Park', 'DeadLetter']",
                        "message": "owner is only allowed with result: Park or DeadLetter"
                      },
                      {
                        "rule": "!has(self.releaseWhen) || self.result == 'Park'",
                        "message": "releaseWhen is only allowed with result: Park"
                      }
                    ],
                    "properties": {
                      "when": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 16384,
                        "description": "JSONata condition over `status`, `headers` and `body` of the response."
                      },
                      "result": {
                        "type": "string",
                        "enum": [
                          "Delivered",
                          "Retry",
                          "Park",
                          "DeadLetter"
                        ],
                        "description": "Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter."
                      },
                      "after": {
                        "type": "string",
                        "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                        "maxLength": 9,
                        "description": "Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`."
                      },
                      "owner": {
                        "type": "string",
                        "minLength": 1,
                        "maxLength": 128,
                        "description": "Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner."
                      },
                      "releaseWhen": {
                        "type": "object",
                        "description": "Releases the document automatically when a ReferenceTable has a given row. Only with result Park. Default: the document must be replayed manually.",
                        "required": [
                          "tableRef",
                          "keyExpression"
                        ],
                        "properties": {
                          "tableRef": {
                            "type": "object",
                            "description": "The ReferenceTable.",
                            "required": [
                              "name"
                            ],
                            "properties": {
                              "name": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 63,
                                "description": "Name of the ReferenceTable."
                              }
                            }
                          },
                          "keyExpression": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 16384,
                            "description": "JSONata over `status`, `headers` and `body` of the response that returns the key of the row: a value, or a list of values for a multi-column key."
                          }
                        }
                      }
                    }
                  }
                },
                "reply": {
                  "type": "object",
                  "description": "Publishes the body of the system's response as a new document (an event).",
                  "required": [
                    "documentTypeRef"
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "Canonical type of the response, after mapping.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "mappingRef": {
                      "type": "object",
                      "description": "Mapping from `{request, answer: {status, body}}` to the canonical type, where request is the delivered document. Default: none, the response body is already canonical.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the Mapping."
                        }
                      }
                    }
                  }
                }
              }
            }
          },
          "delivery": {
            "type": "object",
            "description": "Retry and timeout settings for all destinations.",
            "properties": {
              "retry": {
                "type": "integer",
                "minimum": 0,
                "maximum": 1000,
                "description": "Number of retries before a document becomes a dead letter. With the other defaults, retries span about nine hours (five with `ordering`), to cover an overnight outage. Default: 60."
              },
              "backoffPolicy": {
                "type": "string",
                "enum": [
                  "Linear",
                  "Exponential"
                ],
                "description": "Exponential: each delay is twice the previous one. Linear: each delay grows by backoffDelay. Default: Exponential."
              },
              "backoffDelay": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Delay before the first retry, e.g. `1s`. Rounded up to a step of the retry ladder (1s 5s 30s 2m 10m 1h 6h 24h); some documents use the next step, to spread the load. Not rounded with `ordering`. Default: `1s`."
              },
              "backoffMax": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Longest delay between attempts, e.g. `5m`. Default: `5m`."
              },
              "timeout": {
                "type": "string",
                "pattern": "^[1-9][0-9]{0,6}(ms|s|m|h|d)$",
                "maxLength": 9,
                "description": "Timeout of one attempt, at most 10m. If the Connector's timeout is shorter, that applies. Default: `15s`."
              }
            }
          },
          "ordering": {
            "type": "object",
            "description": "Delivers documents with the same key to each destination one at a time, in the order in which they were accepted. Different keys are\ndelivered in parallel. A failing document blocks later ones with its key until it is delivered or given up on. Default: no ordering.",
            "required": [
              "keyExpression"
            ],
            "properties": {
              "keyExpression": {
                "type": "string",
                "minLength": 1,
                "maxLength": 16384,
                "description": "JSONata over the canonical document that returns its key, e.g. `shipmentNumber`. It must not look up a ReferenceTable. A document without a key becomes a dead letter."
              }
            }
          },
          "state": {
            "type": "string",
            "enum": [
              "Running",
              "Paused",
              "Stopped"
            ],
            "description": "Running: receives and delivers. Paused: receives and queues, but does not deliver. Stopped: neither receives nor delivers; queued documents\nare kept. To stop it manually, create a Hold, which GitOps tools do not revert. Default: Running."
          },
          "deletionPolicy": {
            "type": "string",
            "enum": [
              "Retain",
              "Delete"
            ],
            "description": "What happens to the queues when the Integration is deleted. Retain: they are kept until empty. Delete: they are deleted with their messages.\nDefault: Retain."
          },
          "brokerRef": {
            "type": "object",
            "description": "Broker that carries the documents. Default: the Broker named `default`.",
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the Broker."
              },
              "namespace": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Namespace of the Broker, whose allowedNamespaces must admit this one. Default: this namespace."
              }
            }
          },
          "runtimePoolRef": {
            "type": "object",
            "description": "RuntimePool in this namespace whose pods route and deliver this Integration's documents and read its source connector. Default: the default pool.",
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 40,
                "description": "Name of the RuntimePool."
              }
            }
          }
        }
      }
    }
  },
  "BusinessProcess": {
    "type": "object",
    "description": "A BusinessProcess describes a business transaction, such as a purchase order: which documents belong to it, which milestones they reach, and what must agree between them. Exceptions close automatically when their cause is gone.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `BusinessProcess`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Key, documents, milestones and matches.",
        "required": [
          "keyName",
          "documents",
          "milestones"
        ],
        "x-kubernetes-validations": [
          {
            "rule": "self.documents.filter(x, has(x.role) && x.role == \"Order\").size() <= 1",
            "message": "only one document type may have role Order"
          },
          {
            "rule": "!self.milestones.exists(x, has(x.scope) && x.scope == \"Line\") || self.documents.exists(x, has(x.role) && x.role == \"Order\")",
            "message": "milestones by line need a document type of role Order, whose lines they count"
          },
          {
            "rule": "!has(self.matches) || self.documents.exists(x, has(x.role) && x.role == \"Order\")",
            "message": "matches need a document type of role Order"
          }
        ],
        "properties": {
          "keyName": {
            "type": "string",
            "minLength": 1,
            "maxLength": 63,
            "description": "Business key (see `spec.keys` of DocumentType) that identifies the transaction, e.g. `purchaseOrder`. Each value is one transaction; a document may belong to several."
          },
          "documents": {
            "type": "array",
            "minItems": 1,
            "maxItems": 16,
            "description": "The document types that belong to a transaction and how their lines are read. Field names are looked up in the line, then in its enclosing objects, up to the whole document.",
            "x-kubernetes-list-type": "atomic",
            "x-kubernetes-validations": [
              {
                "rule": "self.all(x, self.exists_one(y, y.documentTypeRef.name == x.documentTypeRef.name))",
                "message": "a document type may be given only once"
              }
            ],
            "items": {
              "type": "object",
              "description": "One document type.",
              "required": [
                "documentTypeRef"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "has(self.lines) == has(self.key) && has(self.lines) == has(self.quantity)",
                  "message": "lines, key and quantity must be set together: they locate the lines, identify a line and give its quantity"
                },
                {
                  "rule": "has(self.lines) || !(has(self.damaged) || has(self.unit) || has(self.item) || has(self.price) || has(self.currency) || has(self.date) || has(self.shipTo))",
                  "message": "damaged, unit, item, price, currency, date and shipTo are read from each line: add lines"
                },
                {
                  "rule": "!has(self.role) || self.role == \"Fact\" || has(self.lines)",
                  "message": "roles Order, Change, Confirmation and Return need lines: add lines"
                },
                {
                  "rule": "(has(self.role) && self.role == \"Return\") == has(self.against)",
                  "message": "against is required with role Return, and not allowed otherwise"
                }
              ],
              "properties": {
                "documentTypeRef": {
                  "type": "object",
                  "description": "The document type.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "role": {
                  "type": "string",
                  "enum": [
                    "Order",
                    "Change",
                    "Confirmation",
                    "Fact",
                    "Return"
                  ],
                  "description": "Order: states what is ordered, by line. Change: replaces lines of the order, with later sequences taking precedence; a quantity of 0 removes the line. An Order or Change whose `revision` has the action Replace replaces the whole order and discards changes with earlier sequences, so both types need comparable sequences, such as timestamps. Confirmation: states what is promised, by line; the last one for a line applies. Fact: quantities are summed. Return: subtracts from the quantities of the document type in `against`. Default: Fact."
                },
                "withoutKey": {
                  "type": "string",
                  "enum": [
                    "Park",
                    "Pass"
                  ],
                  "description": "What happens to a document that has no value for `keyName`, nor for the key of any other process that uses its type. Park: it waits for manual attention, and a synchronous sender gets 422. Pass: it is delivered without a transaction, like an invoice without an order; this applies if any process that uses the type sets it. Cancellations, reversals and replies of destinations always pass. Default: Park."
                },
                "against": {
                  "type": "object",
                  "description": "Document type from whose quantities returns are subtracted. Only with role Return.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "lines": {
                  "type": "string",
                  "maxLength": 256,
                  "pattern": "^(/([^~]|~[01])*)*$",
                  "description": "JSON pointer to the lines. Nested lists are traversed: `/orders/lines` means all lines of all orders."
                },
                "key": {
                  "type": "array",
                  "minItems": 1,
                  "maxItems": 5,
                  "description": "Fields that identify a line: first the transaction's key, then the line's own, e.g. `[orderNumber, orderLine]`. A line without its own key is matched by item. If no line has one, list only the transaction's key.",
                  "x-kubernetes-list-type": "atomic",
                  "items": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 128,
                    "description": "Name of a field."
                  }
                },
                "quantity": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the quantity. If `damaged` is set, this is the undamaged quantity."
                },
                "damaged": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the quantity that arrived damaged."
                },
                "unit": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the unit."
                },
                "item": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the item number."
                },
                "price": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the unit price."
                },
                "currency": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the currency of prices."
                },
                "date": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds a date or time, for matches with a date tolerance. For an Order, the requested delivery date."
                },
                "shipTo": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field that holds the delivery location of an Order, such as a warehouse."
                }
              }
            }
          },
          "milestones": {
            "type": "array",
            "minItems": 1,
            "maxItems": 32,
            "description": "Milestones of a transaction. The transaction is complete when all are reached.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One milestone.",
              "required": [
                "name"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "[has(self.documentTypeRef), has(self.delivered), has(self.match)].filter(x, x).size() == 1",
                  "message": "a milestone needs exactly one of documentTypeRef, delivered, match"
                },
                {
                  "rule": "!has(self.completeBy) || self.completeBy != \"Quantity\" || (has(self.scope) && self.scope == \"Line\")",
                  "message": "completeBy: Quantity needs scope: Line, because quantities are counted by line"
                },
                {
                  "rule": "!has(self.match) || !(has(self.scope) || has(self.completeBy))",
                  "message": "a match always covers all lines: remove scope and completeBy"
                }
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[A-Z][A-Za-z0-9]*$",
                  "description": "Name, a participle in CamelCase: `Shipped`."
                },
                "documentTypeRef": {
                  "type": "object",
                  "description": "Reached by accepted documents of this type.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the DocumentType."
                    }
                  }
                },
                "delivered": {
                  "type": "object",
                  "description": "Reached when an integration has delivered all of the transaction's documents for a destination, and there is at least one.",
                  "required": [
                    "integrationRef",
                    "destination"
                  ],
                  "properties": {
                    "integrationRef": {
                      "type": "object",
                      "description": "The integration.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the Integration."
                        }
                      }
                    },
                    "destination": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of its destination."
                    }
                  }
                },
                "match": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Name of a match of this process. Reached when all lines agree."
                },
                "scope": {
                  "type": "string",
                  "enum": [
                    "Order",
                    "Line"
                  ],
                  "description": "Order: the first document reaches the milestone. Line: every ordered line must be complete. Default: Order."
                },
                "completeBy": {
                  "type": "string",
                  "enum": [
                    "Document",
                    "Quantity"
                  ],
                  "description": "When a line is complete. Document: a document mentions it. Quantity: the documents add up to the ordered quantity, including damaged goods and less returns. Default: Document."
                },
                "after": {
                  "type": "array",
                  "maxItems": 8,
                  "description": "Milestones that must also be reached before this one counts as reached.",
                  "x-kubernetes-list-type": "set",
                  "items": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of a milestone."
                  }
                }
              }
            }
          },
          "matches": {
            "type": "array",
            "maxItems": 8,
            "description": "What must agree between documents, line by line.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One match.",
              "required": [
                "name",
                "compare"
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
                  "description": "Name, e.g. `three-way`."
                },
                "compare": {
                  "type": "object",
                  "description": "The documents to compare. Shipped and received quantities must not exceed the ordered quantity. Received must equal shipped. Invoiced must equal received (or, if that side is not set, shipped or else ordered), at the ordered price and currency.",
                  "required": [
                    "ordered"
                  ],
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.shipped) || has(self.received) || has(self.invoiced)",
                      "message": "a match needs something to compare the order with: add shipped, received or invoiced"
                    }
                  ],
                  "properties": {
                    "ordered": {
                      "type": "object",
                      "description": "What was ordered. Its document type has role Order.",
                      "required": [
                        "documentTypeRef"
                      ],
                      "properties": {
                        "documentTypeRef": {
                          "type": "object",
                          "description": "A document type listed in `documents`.",
                          "required": [
                            "name"
                          ],
                          "properties": {
                            "name": {
                              "type": "string",
                              "minLength": 1,
                              "maxLength": 63,
                              "description": "Name of the DocumentType."
                            }
                          }
                        }
                      }
                    },
                    "shipped": {
                      "type": "object",
                      "description": "What was reported as shipped.",
                      "required": [
                        "documentTypeRef"
                      ],
                      "properties": {
                        "documentTypeRef": {
                          "type": "object",
                          "description": "A document type listed in `documents`.",
                          "required": [
                            "name"
                          ],
                          "properties": {
                            "name": {
                              "type": "string",
                              "minLength": 1,
                              "maxLength": 63,
                              "description": "Name of the DocumentType."
                            }
                          }
                        }
                      }
                    },
                    "received": {
                      "type": "object",
                      "description": "What was received. Damaged goods raise a separate exception.",
                      "required": [
                        "documentTypeRef"
                      ],
                      "properties": {
                        "documentTypeRef": {
                          "type": "object",
                          "description": "A document type listed in `documents`.",
                          "required": [
                            "name"
                          ],
                          "properties": {
                            "name": {
                              "type": "string",
                              "minLength": 1,
                              "maxLength": 63,
                              "description": "Name of the DocumentType."
                            }
                          }
                        }
                      }
                    },
                    "invoiced": {
                      "type": "object",
                      "description": "What was invoiced.",
                      "required": [
                        "documentTypeRef"
                      ],
                      "properties": {
                        "documentTypeRef": {
                          "type": "object",
                          "description": "A document type listed in `documents`.",
                          "required": [
                            "name"
                          ],
                          "properties": {
                            "name": {
                              "type": "string",
                              "minLength": 1,
                              "maxLength": 63,
                              "description": "Name of the DocumentType."
                            }
                          }
                        }
                      }
                    }
                  }
                },
                "per": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "Field by which shipped and received quantities are paired, in addition to the line, e.g. `shipmentNumber`. Pairs with one side missing are not checked."
                },
                "tolerance": {
                  "type": "object",
                  "description": "Allowed deviations. Allowed excesses do not add up: an invoice for more than was received must also be within the tolerance of the ordered quantity. Default: no excess is allowed, and shortfalls are not checked.",
                  "properties": {
                    "quantity": {
                      "type": "object",
                      "description": "Tolerance for quantities.",
                      "properties": {
                        "over": {
                          "type": "string",
                          "maxLength": 32,
                          "pattern": "^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$",
                          "description": "Allowed excess, as a decimal (`2`) or a percentage of the expected value (`5%`). Default: none."
                        },
                        "under": {
                          "type": "string",
                          "maxLength": 32,
                          "pattern": "^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$",
                          "description": "Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked."
                        }
                      }
                    },
                    "price": {
                      "type": "object",
                      "description": "Tolerance for the unit price.",
                      "properties": {
                        "over": {
                          "type": "string",
                          "maxLength": 32,
                          "pattern": "^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$",
                          "description": "Allowed excess, as a decimal (`0.05`) or a percentage of the expected value (`1%`). Default: none."
                        },
                        "under": {
                          "type": "string",
                          "maxLength": 32,
                          "pattern": "^([0-9]{1,12}([.][0-9]{1,6})?|[0-9]{1,3}([.][0-9]{1,6})?%)$",
                          "description": "Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked."
                        }
                      }
                    },
                    "date": {
                      "type": "object",
                      "description": "Tolerance for dates. Default: dates are not checked.",
                      "properties": {
                        "over": {
                          "type": "string",
                          "maxLength": 16,
                          "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
                          "description": "How much later a date may be, e.g. `2d`. Default: later dates are not checked."
                        },
                        "under": {
                          "type": "string",
                          "maxLength": 16,
                          "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
                          "description": "How much earlier a date may be. Default: earlier dates are not checked."
                        }
                      }
                    }
                  }
                },
                "exception": {
                  "type": "object",
                  "description": "The exception that a mismatch raises.",
                  "x-kubernetes-validations": [
                    {
                      "rule": "has(self.due) || !has(self.calendar)",
                      "message": "a calendar applies only to a due date: add due"
                    }
                  ],
                  "properties": {
                    "severity": {
                      "type": "string",
                      "enum": [
                        "Info",
                        "Warning",
                        "Critical"
                      ],
                      "description": "Severity of the exception. Default: Warning."
                    },
                    "owner": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Who is responsible for fixing it, e.g. `procurement`."
                    },
                    "due": {
                      "type": "string",
                      "maxLength": 16,
                      "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
                      "description": "Time after opening at which the exception becomes overdue, e.g. `8h`. Default: it is never overdue."
                    },
                    "calendar": {
                      "type": "string",
                      "enum": [
                        "Partner",
                        "Organization"
                      ],
                      "description": "Calendar in whose working hours `due` is counted. Partner: that of the transaction's partner, falling back to the Organization's. If this field is unset or there is no calendar, every hour counts."
                    },
                    "resolutions": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 16,
                      "description": "Decisions that a user can make on the exception, offered by the console and the CLI. Default: `Accept` (Settled) and `Dispute` (Disputed), which notify no system.",
                      "x-kubernetes-list-type": "map",
                      "x-kubernetes-list-map-keys": [
                        "name"
                      ],
                      "items": {
                        "type": "object",
                        "description": "One decision.",
                        "required": [
                          "name"
                        ],
                        "properties": {
                          "name": {
                            "type": "string",
                            "minLength": 1,
                            "maxLength": 63,
                            "pattern": "^[A-Z][A-Za-z0-9]*$",
                            "description": "Name in CamelCase: `ReleaseInvoice`."
                          },
                          "result": {
                            "type": "string",
                            "enum": [
                              "Settled",
                              "Disputed"
                            ],
                            "description": "Settled: the match counts as agreed. Disputed: the exception leaves the work list, but the match still disagrees. Both apply to the figures that the user saw; different figures reopen the exception. Default: Settled."
                          },
                          "integrationRef": {
                            "type": "object",
                            "description": "Integration with `source.resolutions` that notifies a system of the decision. Default: no system is notified.",
                            "required": [
                              "name"
                            ],
                            "properties": {
                              "name": {
                                "type": "string",
                                "minLength": 1,
                                "maxLength": 63,
                                "description": "Name of the Integration."
                              }
                            }
                          }
                        }
                      }
                    }
                  }
                }
              }
            }
          },
          "unitsRef": {
            "type": "object",
            "description": "Table of unit conversions with the columns `from`, `to`, `factor` (one `from` equals `factor` times `to`) and, for item-specific rows, `item`. Quantities are compared in the unit of the order. Pieces, weights, lengths and the like need no row if they use UN/ECE Rec 20, X12 or EDIFACT codes.",
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the ReferenceTable."
              }
            }
          }
        }
      }
    }
  },
  "SLAPolicy": {
    "type": "object",
    "description": "An SLAPolicy sets deadlines in a business process and defines who is notified when they are missed. A missing document is detected when its deadline passes, even if nothing else happens.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `SLAPolicy`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Process, partners, objectives and notifications.",
        "required": [
          "businessProcessRef",
          "objectives"
        ],
        "properties": {
          "businessProcessRef": {
            "type": "object",
            "description": "BusinessProcess whose milestones the objectives refer to.",
            "required": [
              "name"
            ],
            "properties": {
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the BusinessProcess."
              }
            }
          },
          "partnerSelector": {
            "type": "object",
            "description": "Selects the partners whose transactions the policy applies to: the recipient of the order, or the sender of one of its documents. Default: every transaction.",
            "required": [
              "matchLabels"
            ],
            "properties": {
              "matchLabels": {
                "type": "object",
                "maxProperties": 16,
                "description": "Labels that the Partner must have, all with these values.",
                "additionalProperties": {
                  "type": "string",
                  "maxLength": 63,
                  "description": "Value of the label."
                }
              }
            }
          },
          "objectives": {
            "type": "array",
            "minItems": 1,
            "maxItems": 16,
            "description": "What must have happened by when.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "name"
            ],
            "items": {
              "type": "object",
              "description": "One objective. It applies to a transaction once `from` is reached or the document in `before` has arrived.",
              "required": [
                "name",
                "to"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "has(self.within) != has(self.before)",
                  "message": "an objective needs exactly one of within, before"
                },
                {
                  "rule": "has(self.within) == has(self.from)",
                  "message": "within is counted from a milestone: set from and within together, or only before"
                },
                {
                  "rule": "!has(self.from) || self.from != self.to",
                  "message": "from and to are the same milestone"
                }
              ],
              "properties": {
                "name": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "pattern": "^[A-Z][A-Za-z0-9]*$",
                  "description": "Name in CamelCase: `ConfirmedInADay`."
                },
                "from": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Milestone at which the clock starts."
                },
                "to": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 63,
                  "description": "Milestone that must be reached."
                },
                "within": {
                  "type": "string",
                  "maxLength": 16,
                  "pattern": "^[1-9][0-9]{0,8}(ms|s|m|h|d)$",
                  "description": "Time allowed between `from` and `to`, e.g. `24h`. With clock WorkingTime, both `24h` and `1d` mean 24 working hours."
                },
                "before": {
                  "type": "object",
                  "description": "A deadline based on a date in a document. A corrected document moves the deadline.",
                  "required": [
                    "documentTypeRef",
                    "field"
                  ],
                  "properties": {
                    "documentTypeRef": {
                      "type": "object",
                      "description": "Type of the document.",
                      "required": [
                        "name"
                      ],
                      "properties": {
                        "name": {
                          "type": "string",
                          "minLength": 1,
                          "maxLength": 63,
                          "description": "Name of the DocumentType."
                        }
                      }
                    },
                    "field": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 256,
                      "pattern": "^(/([^~/]|~[01])*)+$",
                      "description": "JSON pointer to a date or date-time. If lists yield several, the earliest applies. A date without a time means the start of that day in the calendar's time zone, unless `day` says otherwise."
                    },
                    "day": {
                      "type": "string",
                      "enum": [
                        "Begins",
                        "Ends"
                      ],
                      "description": "Whether a date without a time means the start or the end of that day. With Ends, anything that happens on that day is on time, as for a delivery date. Default: Begins."
                    },
                    "by": {
                      "type": "string",
                      "maxLength": 16,
                      "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
                      "description": "How long before that date the deadline falls, e.g. `24h`. Default: `0s`."
                    }
                  }
                },
                "clock": {
                  "type": "string",
                  "enum": [
                    "Elapsed",
                    "WorkingTime"
                  ],
                  "description": "Elapsed: every hour counts. WorkingTime: only the working hours of the calendar. Default: Elapsed."
                },
                "calendar": {
                  "type": "string",
                  "enum": [
                    "Partner",
                    "Organization"
                  ],
                  "description": "Calendar that provides the time zone and working hours. Partner: that of the transaction's partner, falling back to the Organization's. Without any calendar, UTC is used and every hour counts. Default: Partner."
                },
                "warnAt": {
                  "type": "string",
                  "maxLength": 3,
                  "pattern": "^[1-9][0-9]?%$",
                  "description": "Percentage of the allowed time after which a warning is raised, e.g. `75%`. Default: no warning."
                },
                "severity": {
                  "type": "string",
                  "enum": [
                    "Info",
                    "Warning",
                    "Critical"
                  ],
                  "description": "Severity of a breach. Default: Warning."
                }
              }
            }
          },
          "notify": {
            "type": "array",
            "maxItems": 8,
            "description": "Recipients of notifications. Events within a few seconds are combined into one message. A message that cannot be delivered is retried with the same key.",
            "items": {
              "type": "object",
              "description": "One recipient.",
              "required": [
                "connectorRef"
              ],
              "x-kubernetes-validations": [
                {
                  "rule": "!(has(self.webhook) && has(self.alertmanager)) && !(has(self.webhook) && has(self.mail)) && !(has(self.alertmanager) && has(self.mail))",
                  "message": "a recipient has one channel: set at most one of webhook, alertmanager, mail"
                }
              ],
              "properties": {
                "connectorRef": {
                  "type": "object",
                  "description": "Connector that carries the message: http or mail.",
                  "required": [
                    "name"
                  ],
                  "properties": {
                    "name": {
                      "type": "string",
                      "minLength": 1,
                      "maxLength": 63,
                      "description": "Name of the Connector."
                    }
                  }
                },
                "events": {
                  "type": "array",
                  "minItems": 1,
                  "maxItems": 3,
                  "description": "Events to notify about. Warning: a deadline is near. Breach: a deadline has passed. Recovery: a problem reported earlier is over. Default: Breach and Recovery.",
                  "x-kubernetes-list-type": "set",
                  "items": {
                    "type": "string",
                    "enum": [
                      "Warning",
                      "Breach",
                      "Recovery"
                    ],
                    "description": "Event."
                  }
                },
                "repeatEvery": {
                  "type": "string",
                  "maxLength": 16,
                  "pattern": "^[1-9][0-9]{0,8}(s|m|h|d)$",
                  "description": "Interval at which one reminder about all ongoing breaches is sent, e.g. `24h`. Default: no reminders, or `5m` for an Alertmanager."
                },
                "webhook": {
                  "type": "object",
                  "description": "Posts a JSON object, with the key in `Idempotency-Key`. This is the default for an http connector.",
                  "properties": {
                    "path": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^/[^\\s?#]*$",
                      "description": "Path appended to the URL of the connector. Default: none."
                    }
                  }
                },
                "alertmanager": {
                  "type": "object",
                  "description": "Sends alerts to the Prometheus Alertmanager (API v2): one per objective and partner, firing while a breach (or a warning, if included in `events`) lasts.",
                  "properties": {
                    "path": {
                      "type": "string",
                      "maxLength": 512,
                      "pattern": "^/[^\\s?#]*$",
                      "description": "Path appended to the URL of the connector. Default: `/api/v2/alerts`."
                    }
                  }
                },
                "mail": {
                  "type": "object",
                  "description": "Sends an email. Required with a mail connector, and not allowed with others.",
                  "required": [
                    "to"
                  ],
                  "properties": {
                    "to": {
                      "type": "array",
                      "minItems": 1,
                      "maxItems": 16,
                      "description": "Recipients of the email.",
                      "x-kubernetes-list-type": "set",
                      "items": {
                        "type": "string",
                        "minLength": 3,
                        "maxLength": 254,
                        "pattern": "^[^\\s@,;<>]+@[^\\s@,;<>]+$",
                        "description": "Address, e.g. `operations@example.com`."
                      }
                    }
                  }
                }
              }
            }
          }
        }
      }
    }
  },
  "RuntimePool": {
    "type": "object",
    "description": "A RuntimePool provides dedicated pods for the integrations that reference it (`spec.runtimePoolRef`), so that their routing and delivery\nneither wait for other integrations nor slow them down. The namespace's default pool needs no resource; it runs all other integrations and\nthe partners' channels, and serves HTTP requests.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 40 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label of at most 40 characters: the pods are named after it"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `RuntimePool`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Number, size and placement of the pods.",
        "x-kubernetes-validations": [
          {
            "rule": "!(has(self.replicas) && has(self.autoscaling))",
            "message": "set either replicas or autoscaling, because the autoscaler controls the number of replicas"
          }
        ],
        "properties": {
          "replicas": {
            "type": "integer",
            "minimum": 0,
            "maximum": 100,
            "description": "Number of pods; `kubectl scale runtimepool` sets it. Default: 2."
          },
          "autoscaling": {
            "type": "object",
            "description": "Hands the number of pods over to an autoscaler. The operator no longer sets it, and the current number stays until the autoscaler changes\nit.",
            "required": [
              "maxReplicas"
            ],
            "x-kubernetes-validations": [
              {
                "rule": "!has(self.minReplicas) || self.minReplicas <= self.maxReplicas",
                "message": "minReplicas is greater than maxReplicas"
              }
            ],
            "properties": {
              "minReplicas": {
                "type": "integer",
                "minimum": 1,
                "maximum": 100,
                "description": "Minimum number of pods. Default: 1."
              },
              "maxReplicas": {
                "type": "integer",
                "minimum": 1,
                "maximum": 100,
                "description": "Maximum number of pods."
              },
              "queueDepth": {
                "type": "object",
                "description": "Scales on the number of messages in the queues of the pool's integrations, including those being processed. The operator creates a KEDA\nScaledObject, so KEDA must be installed. If unset, point your own autoscaler at the Deployment `crossdock-runtime-<name>`.",
                "required": [
                  "messagesPerPod"
                ],
                "properties": {
                  "messagesPerPod": {
                    "type": "integer",
                    "minimum": 1,
                    "maximum": 1000000,
                    "description": "Target number of messages per pod."
                  }
                }
              }
            }
          },
          "resources": {
            "type": "object",
            "description": "Resource requests and limits of each pod, as Kubernetes quantities. Default: the chart's values.",
            "properties": {
              "requests": {
                "type": "object",
                "description": "Resources reserved for each pod.",
                "properties": {
                  "cpu": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 16,
                    "pattern": "^[0-9]+(\\.[0-9]+)?m?$",
                    "description": "CPU, e.g. `500m`."
                  },
                  "memory": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 16,
                    "pattern": "^[0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|k|M|G)?$",
                    "description": "Memory, e.g. `256Mi`."
                  }
                }
              },
              "limits": {
                "type": "object",
                "description": "Maximum resources of each pod. A pod that exceeds its memory limit is killed.",
                "properties": {
                  "cpu": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 16,
                    "pattern": "^[0-9]+(\\.[0-9]+)?m?$",
                    "description": "CPU, e.g. `2`."
                  },
                  "memory": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 16,
                    "pattern": "^[0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|k|M|G)?$",
                    "description": "Memory, e.g. `1Gi`."
                  }
                }
              }
            }
          },
          "maxUnavailable": {
            "type": "integer",
            "minimum": 1,
            "maximum": 100,
            "description": "Number of pods that may be unavailable at once while nodes are drained (PodDisruptionBudget). Default: 1."
          },
          "spreadOver": {
            "type": "array",
            "maxItems": 4,
            "x-kubernetes-list-type": "set",
            "description": "Node labels (topology keys) across whose values the pods are spread as evenly as possible. Default: `kubernetes.io/hostname`.",
            "items": {
              "type": "string",
              "minLength": 1,
              "maxLength": 253,
              "pattern": "^[a-zA-Z0-9]([-._a-zA-Z0-9]*[a-zA-Z0-9])?(/[a-zA-Z0-9]([-._a-zA-Z0-9]*[a-zA-Z0-9])?)?$",
              "description": "A key, e.g. `topology.kubernetes.io/zone`."
            }
          }
        }
      }
    }
  },
  "Hold": {
    "type": "object",
    "description": "A Hold stops its target until the Hold is deleted or expires. It is created from the console or the CLI rather than from Git, so GitOps tools do not revert it.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Hold`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "What is held, why, and until when.",
        "required": [
          "targetRef",
          "reason"
        ],
        "properties": {
          "targetRef": {
            "type": "object",
            "description": "What is held.",
            "required": [
              "kind",
              "name"
            ],
            "properties": {
              "kind": {
                "type": "string",
                "enum": [
                  "Integration",
                  "Partner",
                  "Connector"
                ],
                "description": "Kind of the resource."
              },
              "name": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "pattern": "^(\\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$",
                "description": "Name of the resource, or `*` for all of that kind."
              }
            }
          },
          "direction": {
            "type": "string",
            "enum": [
              "Inbound",
              "Outbound",
              "Both"
            ],
            "description": "Inbound: nothing is received. HTTP senders get 503 with Retry-After, and files stay where they are; if a Partner shares its channel with others, its files are picked up and wait. An Integration whose source is partners or events has no inbound side to hold. Outbound: nothing is delivered, and documents wait in their queue. Default: Both."
          },
          "reason": {
            "type": "string",
            "minLength": 1,
            "maxLength": 512,
            "description": "Human-readable reason, e.g. `ERP down for maintenance, CHG-0815`."
          },
          "until": {
            "type": "string",
            "maxLength": 64,
            "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$",
            "description": "Time (RFC 3339) at which the Hold expires, e.g. `2026-11-24T06:00:00Z`. Default: it lasts until it is deleted."
          }
        }
      }
    }
  },
  "Replay": {
    "type": "object",
    "description": "A Replay sends documents again: dead letters to where they failed, and delivered documents from the archive through their integration. Like a Job, it runs once and its request is immutable. Idempotency keys are preserved, so a system that honors them sees no duplicate effect. Create it manually, not from Git.",
    "required": [
      "spec"
    ],
    "x-kubernetes-validations": [
      {
        "rule": "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        "message": "metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots"
      }
    ],
    "properties": {
      "apiVersion": {
        "type": "string",
        "description": "Always `crossdock.dev/v1alpha1`."
      },
      "kind": {
        "type": "string",
        "description": "Always `Replay`."
      },
      "metadata": {
        "type": "object"
      },
      "spec": {
        "type": "object",
        "description": "Which documents to replay, why, how fast, and who requested it. Only state and approvals can change after creation.",
        "required": [
          "reason",
          "requestedBy",
          "selector"
        ],
        "x-kubernetes-validations": [
          {
            "rule": "self.reason == oldSelf.reason && self.requestedBy == oldSelf.requestedBy && self.selector == oldSelf.selector && has(self.mode) == has(oldSelf.mode) && (!has(self.mode) || self.mode == oldSelf.mode) && has(self.ratePerSecond) == has(oldSelf.ratePerSecond) && (!has(self.ratePerSecond) || self.ratePerSecond == oldSelf.ratePerSecond) && has(self.limit) == has(oldSelf.limit) && (!has(self.limit) || self.limit == oldSelf.limit) && has(self.ttlAfterFinished) == has(oldSelf.ttlAfterFinished) && (!has(self.ttlAfterFinished) || self.ttlAfterFinished == oldSelf.ttlAfterFinished)",
            "message": "only state and approvals can be changed: for anything else, create a new Replay"
          },
          {
            "rule": "!has(oldSelf.state) || oldSelf.state != \"Cancelled\" || (has(self.state) && self.state == \"Cancelled\")",
            "message": "a cancelled Replay cannot be resumed: create a new one"
          },
          {
            "rule": "!has(oldSelf.approvals) || oldSelf.approvals.all(x, has(self.approvals) && self.approvals.exists(y, y.by == x.by))",
            "message": "approvals can be added but not removed"
          },
          {
            "rule": "!has(self.approvals) || self.approvals.all(x, x.by != self.requestedBy)",
            "message": "the requester cannot approve a Replay: another person must"
          }
        ],
        "properties": {
          "reason": {
            "type": "string",
            "minLength": 1,
            "maxLength": 512,
            "description": "Human-readable reason, e.g. `ERP outage of 20 November, INC-4711`. Recorded in the journal of every document that is sent, and in the audit log."
          },
          "requestedBy": {
            "type": "string",
            "minLength": 1,
            "maxLength": 128,
            "description": "The requester, as recorded in the audit log."
          },
          "mode": {
            "type": "string",
            "enum": [
              "DryRun",
              "Run"
            ],
            "description": "DryRun: selects documents and reports what would happen to each. Run: sends them. Default: DryRun."
          },
          "selector": {
            "type": "object",
            "description": "Selects the documents. All specified criteria must match.",
            "x-kubernetes-validations": [
              {
                "rule": "has(self.integration) || has(self.destination) || has(self.deadLetters) || has(self.partner) || has(self.documentType) || has(self.keys) || has(self.mappingVersion)",
                "message": "the selector is empty: name integration, deadLetters, partner, documentType, keys or mappingVersion"
              },
              {
                "rule": "!has(self.destination) || has(self.integration)",
                "message": "destination needs an integration: add integration"
              },
              {
                "rule": "!has(self.since) || !has(self.until) || timestamp(self.since) < timestamp(self.until)",
                "message": "since must be before until"
              }
            ],
            "properties": {
              "integration": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the Integration where documents failed, or that delivered them."
              },
              "destination": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of one destination of that Integration. Default: all."
              },
              "deadLetters": {
                "type": "object",
                "description": "Selects dead or parked letters; `{}` selects all dead letters that match the other fields. If unset, delivered documents are selected from the archive.",
                "properties": {
                  "state": {
                    "type": "string",
                    "enum": [
                      "DeadLettered",
                      "Parked"
                    ],
                    "description": "Whether to select dead letters or parked ones. Default: DeadLettered."
                  },
                  "class": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Error class, e.g. `DeliveryFailed`."
                  },
                  "code": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 128,
                    "description": "Code of the error, e.g. `http.503`."
                  },
                  "fingerprint": {
                    "type": "string",
                    "maxLength": 12,
                    "pattern": "^[0-9a-f]{12}$",
                    "description": "Fingerprint of a group of letters with the same cause and location, as shown by `crossdock dlq groups`."
                  }
                }
              },
              "partner": {
                "type": "string",
                "minLength": 1,
                "maxLength": 63,
                "description": "Name of the Partner that sent the documents, or that they went to."
              },
              "documentType": {
                "type": "string",
                "minLength": 1,
                "maxLength": 80,
                "description": "Event type, e.g. `ship-notice.v1`."
              },
              "keys": {
                "type": "array",
                "minItems": 1,
                "maxItems": 500,
                "description": "Values of any business key, e.g. order numbers.",
                "x-kubernetes-list-type": "set",
                "items": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 200,
                  "description": "A value, e.g. `PO-1001`."
                }
              },
              "mappingVersion": {
                "type": "object",
                "description": "Selects documents that a given version of a Mapping produced for a destination or a partner. `crossdock replay versions` lists the versions.",
                "required": [
                  "name"
                ],
                "properties": {
                  "name": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 63,
                    "description": "Name of the Mapping."
                  },
                  "hash": {
                    "type": "string",
                    "maxLength": 64,
                    "pattern": "^[0-9a-f]{8,64}$",
                    "description": "Version of the Mapping, or a prefix of it. Default: every version."
                  }
                }
              },
              "since": {
                "type": "string",
                "maxLength": 64,
                "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$",
                "description": "Failed or delivered at this time (RFC 3339) or later."
              },
              "until": {
                "type": "string",
                "maxLength": 64,
                "pattern": "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\\.[0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$",
                "description": "Failed or delivered before this time (RFC 3339)."
              }
            }
          },
          "ratePerSecond": {
            "type": "integer",
            "minimum": 1,
            "maximum": 1000,
            "description": "Maximum number of documents sent per second. Default: 20."
          },
          "limit": {
            "type": "integer",
            "minimum": 0,
            "maximum": 1000,
            "description": "Maximum number of documents to replay without approval. If more are selected, another person must approve first. Default: 100."
          },
          "approvals": {
            "type": "array",
            "maxItems": 8,
            "description": "Approvals, required if more documents are selected than `limit`. The requester cannot approve.",
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": [
              "by"
            ],
            "items": {
              "type": "object",
              "description": "One approval.",
              "required": [
                "by"
              ],
              "properties": {
                "by": {
                  "type": "string",
                  "minLength": 1,
                  "maxLength": 128,
                  "description": "The approver."
                },
                "comment": {
                  "type": "string",
                  "maxLength": 512,
                  "description": "The approver's comment."
                }
              }
            }
          },
          "state": {
            "type": "string",
            "enum": [
              "Active",
              "Cancelled"
            ],
            "description": "Cancelled: stops sending; documents already sent are not recalled. Deleting the Replay has the same effect. Default: Active."
          },
          "ttlAfterFinished": {
            "type": "string",
            "maxLength": 16,
            "pattern": "^[0-9]{1,9}(ms|s|m|h|d)$",
            "description": "Time after finishing at which the Replay is deleted, e.g. `7d`. Default: it is kept."
          }
        }
      }
    }
  }
};
