silences:
- id: "s1"
  matchers:
    rule: "link_loss"
    from: "db*"
  startsAt: "2026-03-01T11:59:00Z"
  endsAt: "2026-03-01T13:59:00Z"
  createdBy: "ada"
  comment: "line is being replaced"
  expressions: []
  alternatives: []
  alertIds: []
