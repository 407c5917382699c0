name: Wrong answer
description: A report says something false, or misses a cause that the files show.
body:
  - type: markdown
    attributes:
      value: Do not report a leaked secret or another vulnerability here. Follow SECURITY.md instead.
  - type: textarea
    id: output
    attributes:
      label: What did ha-report say?
      description: Paste the command and the sentence that is wrong.
      render: text
    validations:
      required: true
  - type: textarea
    id: truth
    attributes:
      label: What really happened, and how do you know?
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `ha-report --version`, and the cluster's distribution and Pacemaker version.
    validations:
      required: true
  - type: textarea
    id: bundle
    attributes:
      label: Bundle or log lines
      description: >-
        `ha-report share incident.tar.xz` writes `bug-report.tar.gz`, a copy without secrets and names.
        Look through the copy before you attach it, and keep its map of names to yourself.
