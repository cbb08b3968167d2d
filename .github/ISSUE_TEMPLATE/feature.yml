name: Feature request
description: Propose a feature, or a change of behaviour.
body:
  - type: textarea
    attributes:
      label: What do you want to do?
      description: Describe the task, and how you solve it today.
    validations:
      required: true
  - type: textarea
    attributes:
      label: What should Praetor do?
      description: If Consul has the feature, link to its documentation. Do not paste Consul's source code.
