name: Bug report
description: Something in Convenor doesn't work as it should.
body:
  - type: markdown
    attributes:
      value: >
        **Anyone can read this report, so leave out personal data and secrets:**
        names, email addresses, patient data, tokens and links from Convenor's emails.
        Don't attach `.env`, a database, a backup or your group's documents.
        For a vulnerability, follow `SECURITY.md` instead.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: >
        What did you type or select, what did you expect, and what did Convenor do?
        Use made-up names.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `convenor --version`.
  - type: textarea
    id: doctor
    attributes:
      label: Output of convenor doctor
      description: >
        Run `.venv/bin/convenor doctor` in Convenor's folder, or ask your administrator.
        Remove workspace and channel names, Slack IDs and addresses from the output.
        If you can't run it or are using the demo, say so.
      render: text
    validations:
      required: true
  - type: checkboxes
    id: privacy
    attributes:
      label: Personal data
      options:
        - label: This report and its screenshots contain no personal data or secrets.
          required: true
