namespace Praetor.RestClient.Locks;

/// <summary>What came of an attempt to take a lock.</summary>
/// <param name="IsTaken">Whether it is held now.</param>
/// <param name="WaitIndex">
/// Others hold it, and it can change after this index: 0 to look again at once. Null if the servers refuse it though it
/// is free: they do so for a time after a holder was lost.
/// </param>
internal readonly record struct TakeAttempt(bool IsTaken, ulong? WaitIndex)
{
    public static readonly TakeAttempt Taken = new(true, null);

    public static readonly TakeAttempt Refused = new(false, null);

    public static TakeAttempt Held(ulong index) => new(false, index);
}
