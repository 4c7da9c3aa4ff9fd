# `make lint` pins the version and limits the report to lines written since the release.
version: "2"
linters:
  default: standard
  enable:
    - lll
  settings:
    lll:
      line-length: 140
    errcheck:
      # These print to the terminal, to memory, or to a buffered writer whose Flush reports the error.
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
