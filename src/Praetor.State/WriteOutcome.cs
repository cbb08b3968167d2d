using System.Diagnostics.CodeAnalysis;

namespace Praetor.State;

/// <summary>
/// The outcome of a write: done, skipped because its condition failed, or rejected with Consul's error text.
/// </summary>
public readonly record struct WriteOutcome
{
    private WriteOutcome(bool isDone, string? rejection)
    {
        IsDone = isDone;
        Rejection = rejection;
    }

    /// <summary>It was written, or there was nothing to write.</summary>
    public static WriteOutcome Done { get; } = new(true, null);

    /// <summary>
    /// A condition of the write, such as an index or a lock, did not hold. Consul returns <c>false</c>.
    /// </summary>
    public static WriteOutcome NotDone { get; }

    public bool IsDone { get; }

    /// <summary>
    /// Whether the request was invalid. The transaction must be aborted, because it may contain partial writes.
    /// </summary>
    [MemberNotNullWhen(true, nameof(Rejection))]
    public bool IsRejected => Rejection is not null;

    /// <summary>Consul's error text. Null unless the request was rejected.</summary>
    public string? Rejection { get; }

    /// <summary>Rejects an invalid request with Consul's error text.</summary>
    public static WriteOutcome Rejected(string text) => new(false, text);

    /// <summary>Done if the condition held.</summary>
    public static WriteOutcome If(bool condition) => condition ? Done : NotDone;

    /// <summary>Adds a context prefix to the error text, if there is one.</summary>
    public WriteOutcome Within(string context) => IsRejected ? Rejected($"{context}: {Rejection}") : this;
}
