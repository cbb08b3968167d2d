namespace Praetor.Http.Routing;

/// <summary>
/// How the fair queue treats the requests of a route. Except for <see cref="Probe"/>, a client without a token gets no
/// priority on any route.
/// </summary>
internal enum Admission
{
    /// <summary>The method, the body's length and the blocking parameters decide.</summary>
    Ordinary,

    /// <summary>Never waits, even without a token, because readiness probes request it.</summary>
    Probe,

    /// <summary>Never waits, because a TTL check depends on it, or an operator needs it during an overload.</summary>
    Exempt,

    /// <summary>Adds a service or a check to the agent's own memory.</summary>
    LocalRegistration,

    /// <summary>Runs in the slots of its own client, however small the request is.</summary>
    OwnSlots,

    /// <summary>Waits for changes, even without blocking parameters.</summary>
    Watch,

    /// <summary>The parameters and the key decide whether a lock depends on the request.</summary>
    Kv,

    /// <summary>A lock holder may send it. A small write never waits.</summary>
    Session,

    /// <summary>A lock holder may send it. It never waits, unless it is a blocking query.</summary>
    SessionRead,

    /// <summary>A lock holder may send it. It never waits.</summary>
    SessionUpkeep,
}
