namespace Praetor.RestClient.Locks;

/// <summary>The result of one attempt to take a lock.</summary>
/// <param name="IsTaken">Whether this process now holds the lock.</param>
/// <param name="WaitIndex">
/// If other processes hold the lock, the index after which that can change. 0 means to retry at once. Null means that
/// the attempt was rejected for a reason that no index shows, such as the lock delay or a connection limit.
/// </param>
internal readonly record struct TakeAttempt(bool IsTaken, ulong? WaitIndex)
{
    public static readonly TakeAttempt Taken = new(true, null);

    public static readonly TakeAttempt Rejected = new(false, null);

    public static TakeAttempt Held(ulong index) => new(false, index);
}
