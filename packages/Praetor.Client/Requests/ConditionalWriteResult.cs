namespace Praetor.Client;

/// <summary>The result of a write that has a condition. It converts to <see cref="bool"/>, so an <c>if</c> can test it.</summary>
public sealed class ConditionalWriteResult
{
    /// <summary>Whether the condition was met. If it was not, the write has changed nothing.</summary>
    public bool IsApplied { get; init; }

    /// <summary>Returns <see cref="IsApplied"/>.</summary>
    public static implicit operator bool(ConditionalWriteResult? result) => result is { IsApplied: true };
}
