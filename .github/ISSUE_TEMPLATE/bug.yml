name: Bug report
description: Praetor fails, or behaves differently from Consul or from its documentation.
body:
  - type: markdown
    attributes:
      value: |
        **Do not report a vulnerability here.** Use the **Security** tab of this repository.
        Remove ACL tokens, join tokens, gossip keys and private keys from everything that you paste.
  - type: textarea
    attributes:
      label: What happened, and what did you expect?
      description: If Consul behaves differently, name the version of Consul.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Steps to reproduce
      description: Include the commands and the configuration. Steps that start with `praetor agent -dev` are the easiest to follow.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Version and environment
      description: Paste the output of `praetor version`. Name the operating system, and say how you installed Praetor.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Logs and the output of `praetor status`
      render: text
