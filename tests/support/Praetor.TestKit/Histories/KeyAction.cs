namespace Praetor.TestKit.Histories;

/// <summary>What the model knows of a key. Both are null for a key that does not exist.</summary>
/// <param name="Value">
/// Its value. Clients write each value once, so that a value also names the version of the key.
/// </param>
/// <param name="Holder">The session that holds its lock.</param>
public readonly record struct KeyState(string? Value, string? Holder);

/// <summary>
/// What a client did to a key, with the response it received: the sequential model that histories are compared with.
/// </summary>
public abstract record KeyAction
{
    private KeyAction() { }

    /// <summary>Does it to a key.</summary>
    /// <returns>The state after it; null if the response is impossible in this state.</returns>
    public abstract KeyState? Apply(KeyState state);

    private static KeyState? Choose(bool isPossible, bool? succeeded, KeyState state, KeyState after)
    {
        if (succeeded is { } response && response != isPossible)
        {
            return null;
        }

        return isPossible ? after : state;
    }

    /// <summary>A read that claims to be consistent.</summary>
    public sealed record Read(string? Value, string? Holder) : KeyAction
    {
        public override KeyState? Apply(KeyState state) => state == new KeyState(Value, Holder) ? state : null;
    }

    /// <summary>A write without a condition. A lock stays.</summary>
    public sealed record Put(string Value) : KeyAction
    {
        public override KeyState? Apply(KeyState state) => state with { Value = Value };
    }

    /// <summary>A deletion, which also ends a lock.</summary>
    public sealed record Delete : KeyAction
    {
        public override KeyState? Apply(KeyState state) => default(KeyState);
    }

    /// <summary>
    /// A write of a key that still has the version which the client read before. Not for keys that are locked: the end
    /// of a session changes their version and not their value.
    /// </summary>
    /// <param name="Expected">The value of that version; null for a key that must not exist.</param>
    /// <param name="Value">The new value.</param>
    /// <param name="Succeeded">The response; null if none came.</param>
    public sealed record CompareAndSet(string? Expected, string Value, bool? Succeeded) : KeyAction
    {
        public override KeyState? Apply(KeyState state) =>
            Choose(state.Value == Expected, Succeeded, state, state with { Value = Value });
    }

    /// <summary>Takes the lock of a key for a session, or keeps it.</summary>
    public sealed record Acquire(string Session, string Value, bool? Succeeded) : KeyAction
    {
        public override KeyState? Apply(KeyState state) =>
            Choose(state.Holder is null || state.Holder == Session, Succeeded, state, new KeyState(Value, Session));
    }

    /// <summary>Gives up the lock of a key.</summary>
    public sealed record Release(string Session, string Value, bool? Succeeded) : KeyAction
    {
        public override KeyState? Apply(KeyState state) =>
            Choose(state.Holder == Session, Succeeded, state, new KeyState(Value, null));
    }

    /// <summary>
    /// The end of a session, which releases its locks. Belongs in the history of each key it may have locked.
    /// </summary>
    public sealed record EndSession(string Session) : KeyAction
    {
        public override KeyState? Apply(KeyState state) =>
            state.Holder == Session ? state with { Holder = null } : state;
    }
}
