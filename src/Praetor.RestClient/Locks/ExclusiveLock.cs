using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;

namespace Praetor.RestClient.Locks;

/// <summary>A lock for one holder. The holder's session locks the KV entry with the given key.</summary>
/// <param name="client">The agent.</param>
/// <param name="key">The key of the entry.</param>
/// <param name="settings">The session and monitoring options.</param>
/// <param name="time">The clock.</param>
public sealed class ExclusiveLock(ApiClient client, ByteString key, LockSettings settings, TimeProvider time)
    : DistributedLock(client, settings, time)
{
    /// <summary>All clients mark the entries of locks with this number, and leave other entries alone.</summary>
    public const ulong Mark = 0x2ddccbc058a50c18;

    /// <summary>Whether taking and releasing the lock leave the entry's value unchanged.</summary>
    public bool KeepsValue { get; init; }

    /// <summary>With <see cref="KeepsValue"/>, the value that this holder has found or written.</summary>
    public byte[]? KeptValue { get; private set; }

    /// <summary>The value that the entry gets when the lock is taken; null for none.</summary>
    public byte[]? FirstValue { get; init; }

    /// <summary>
    /// Whether the entry is deleted when the holder's session ends, so that its value never outlives the holder.
    /// </summary>
    public bool IsEphemeral { get; init; }

    private protected override string SessionBehavior =>
        IsEphemeral ? Model.Sessions.SessionBehavior.Delete : Model.Sessions.SessionBehavior.Release;

    /// <summary>Replaces the entry's value; false if another session holds the lock by now.</summary>
    /// <exception cref="ApiException">The agent is unreachable, or rejects the value.</exception>
    public Task<bool> WriteAsync(byte[] value, CancellationToken cancellationToken)
    {
        KeptValue = KeepsValue ? value : null;
        return Client.Kv.AcquireAsync(BuildEntry(Holder) with { Value = value }, cancellationToken);
    }

    /// <inheritdoc/>
    public override Task ReleaseAsync() => Client.Kv.ReleaseAsync(BuildEntry(Holder), CancellationToken.None);

    /// <inheritdoc/>
    public override async Task<bool> CleanUpAsync()
    {
        var (entry, _) = await Client.Kv.GetAsync(key, new ReadOptions(), CancellationToken.None);
        return entry is null
            || (
                Checked(entry).Session.Length == 0
                && await Client.Kv.CompareAndDeleteAsync(key, entry.ModifyIndex, CancellationToken.None)
            );
    }

    private protected override async Task<TakeAttempt> TakeAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (entry, index) = await Client.Kv.GetAsync(key, options, cancellationToken);
        var holder = entry is null ? "" : Checked(entry).Session;
        KeptValue = KeepsValue ? entry?.Value : null;
        return holder.Length > 0 && holder != session ? TakeAttempt.Held(index)
            : await Client.Kv.AcquireAsync(BuildEntry(session), CancellationToken.None) ? TakeAttempt.Taken
            : TakeAttempt.Rejected;
    }

    private protected override async Task<ReadResult<bool>> IsHeldAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (entry, index) = await Client.Kv.GetAsync(key, options, cancellationToken);
        return new ReadResult<bool>(entry?.Session == session, index);
    }

    private DirEntry BuildEntry(string session) =>
        new()
        {
            Key = key,
            Value = KeptValue ?? FirstValue,
            Flags = Mark,
            Session = session,
        };

    private static DirEntry Checked(DirEntry entry) =>
        entry.Flags == Mark ? entry : throw new ApiException("Existing key does not match lock use");
}
