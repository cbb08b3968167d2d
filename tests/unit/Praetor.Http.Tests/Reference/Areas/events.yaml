title: Events
description: Broadcast custom events to the agents through gossip.
notes: Events are not stored on disk, and their delivery is not guaranteed.
operations:
  - id: fireEvent
    call: PUT /v1/event/fire/{name}
    summary: Fire an event
    description: >-
      Broadcasts an event with the request body as its payload. Keep the payload short, because the event must fit
      into a gossip message.
    permission: "`event:write` on the event's name."
    example: /v1/event/fire/deploy?service=web
    parameters:
      name: string; The name of the event.
      node: string; A regular expression. Only nodes with a matching name accept the event.
      service: string; A regular expression. Only nodes with a matching service accept the event.
      tag: string; A regular expression that a tag of the service must match. Also set `service`.
    body: optional application/octet-stream
    exampleBody: v1.4.2
    responses:
      200: UserEvent; The event that was fired.

  - id: listEvents
    call: GET /v1/event/list
    summary: List recent events
    description: >-
      Returns the recent events that this agent has received. The index identifies the newest event and does not
      always increase, so compare indexes only for equality.
    permission: "`event:read`. The response omits what the token may not read."
    example: /v1/event/list?name=deploy
    parameters:
      name: string; Returns only the events with this name.
    responses:
      200: list of UserEvent; The events.
