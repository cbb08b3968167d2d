namespace Praetor.Client;

/// <summary>A session to create.</summary>
public sealed partial class SessionDefinition
{
    /// <summary>Shown in lists of sessions.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// From 10 seconds to a day; without a renewal the session ends after up to twice this time. Null means no limit.
    /// </summary>
    public TimeSpan? Ttl { get; init; }

    /// <summary>
    /// How long its keys cannot be locked after the session has ended, up to a minute; null means 15 seconds.
    /// </summary>
    public TimeSpan? LockDelay { get; init; }

    /// <summary>What happens to its keys when it ends.</summary>
    public SessionBehavior Behavior { get; init; }

    /// <summary>
    /// Checks of the node that end the session when they become critical; null means <c>serfHealth</c>.
    /// </summary>
    public IReadOnlyList<string>? NodeChecks { get; init; }
}

/// <summary>What happens to the keys of a session that ends.</summary>
public enum SessionBehavior
{
    /// <summary>They are unlocked, and keep their values.</summary>
    Release,

    /// <summary>They are deleted with it.</summary>
    Delete,
}

/// <summary>A session that exists.</summary>
public sealed partial class SessionEntry
{
    /// <summary>The UUID that locked keys show.</summary>
    public required string Id { get; init; }

    /// <summary>Empty if it was given none.</summary>
    public string Name
    {
        get => field ?? "";
        init;
    }

    /// <summary>The session ends when this node is deregistered.</summary>
    public required string Node { get; init; }

    /// <summary>The session ends when one of these checks becomes critical.</summary>
    public IReadOnlyList<string> NodeChecks
    {
        get => field ?? [];
        init;
    }
}
