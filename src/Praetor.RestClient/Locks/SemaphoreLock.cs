using System.Text.Json;
using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;

namespace Praetor.RestClient.Locks;

/// <summary>
/// A lock for a limited number of holders. Each contender has a KV entry under the prefix, which its session locks. The
/// entry <c>.lock</c> lists the holders, and is changed only by compare-and-set.
/// </summary>
/// <remarks>
/// A holder whose session has expired may not have noticed yet, and may still be working. It therefore keeps its slot
/// for the session's lock delay, like the holder of an <see cref="ExclusiveLock"/>. Consul's clients take the slot at
/// once.
/// </remarks>
/// <param name="client">The agent.</param>
/// <param name="prefix">The prefix of the entries, without a slash at its end.</param>
/// <param name="limit">The maximum number of holders. All processes must agree on it.</param>
/// <param name="settings">The session and monitoring options.</param>
/// <param name="time">The clock.</param>
public sealed class SemaphoreLock(ApiClient client, string prefix, int limit, LockSettings settings, TimeProvider time)
    : DistributedLock(client, settings, time)
{
    /// <summary>All clients mark the entries of semaphores with this number, and leave other entries alone.</summary>
    public const ulong Mark = 0xe0f69a2baa414de0;

    private ByteString LockKey => $"{prefix}/.lock";

    private protected override string SessionBehavior => Model.Sessions.SessionBehavior.Delete;

    /// <inheritdoc/>
    public override async Task ReleaseAsync()
    {
        while (true)
        {
            var (view, _) = await ReadAsync(new ReadOptions(), CancellationToken.None);
            if (
                !view.Holders.Contains(Holder)
                || await WriteAsync(view, view.Holders.Where(session => session != Holder))
            )
            {
                await Client.Kv.DeleteAsync(ContenderKey(Holder), CancellationToken.None);
                return;
            }
        }
    }

    /// <inheritdoc/>
    public override async Task<bool> CleanUpAsync()
    {
        var (view, _) = await ReadAsync(new ReadOptions(), CancellationToken.None);
        return view.ModifyIndex == 0
            || (
                // A lost holder keeps its slot. Only a contender with a live session can check whether the lock delay
                // has expired.
                view.Holders.Count == 0
                && await Client.Kv.CompareAndDeleteAsync(LockKey, view.ModifyIndex, CancellationToken.None)
            );
    }

    private protected override async Task EnterAsync(string session)
    {
        var contender = new DirEntry
        {
            Key = ContenderKey(session),
            Flags = Mark,
            Session = session,
        };
        if (!await Client.Kv.AcquireAsync(contender, CancellationToken.None))
        {
            throw new ApiException("failed to make contender entry");
        }
    }

    private protected override async Task<TakeAttempt> TakeAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (view, index) = await ReadAsync(options, cancellationToken);
        if (view.IsHeldBy(session))
        {
            return TakeAttempt.Taken;
        }

        // The servers do not check the session when the list of holders is written.
        if (!view.Living.Contains(session))
        {
            throw new ApiException(
                $"The session expired before the semaphore {prefix} was acquired. Check the agent, and try again."
            );
        }

        var holders = await WithoutExpiredAsync(view);
        if (holders.Count >= limit)
        {
            // The expiry of a lock delay wakes no blocking query.
            return holders.Exists(view.Lost.Contains) ? TakeAttempt.Rejected : TakeAttempt.Held(index);
        }

        // The write fails if another process has changed the entry meanwhile.
        return await WriteAsync(view, holders.Append(session)) ? TakeAttempt.Taken : TakeAttempt.Held(0);
    }

    private protected override async Task<ReadResult<bool>> IsHeldAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var (view, index) = await ReadAsync(options, cancellationToken);
        return new ReadResult<bool>(view.IsHeldBy(session), index);
    }

    /// <summary>
    /// Returns the holders, except for lost holders whose lock delay has expired. It probes by locking a lost holder's
    /// KV entry, which the servers reject during the delay.
    /// </summary>
    private async Task<List<string>> WithoutExpiredAsync(View view)
    {
        var holders = view.Holders.ToList();
        foreach (var lost in view.Lost)
        {
            var probe = new DirEntry
            {
                Key = ContenderKey(lost),
                Flags = Mark,
                Session = Holder,
            };
            if (await Client.Kv.AcquireAsync(probe, CancellationToken.None))
            {
                await Client.Kv.DeleteAsync(probe.Key, CancellationToken.None);
                holders.Remove(lost);
            }
        }

        return holders;
    }

    /// <summary>Reads the holders and the live contenders.</summary>
    private async Task<ReadResult<View>> ReadAsync(ReadOptions options, CancellationToken cancellationToken)
    {
        var (entries, index) = await Client.Kv.ListAsync($"{prefix}/", options, cancellationToken);
        var living = entries
            .Where(it => it.Session.Length > 0 && it.Key == ContenderKey(it.Session))
            .Select(static it => it.Session)
            .ToHashSet(StringComparer.Ordinal);
        if (entries.FirstOrDefault(entry => entry.Key == LockKey) is not { } entry)
        {
            return new ReadResult<View>(new View([], living, 0), index);
        }

        var state = ReadState(entry);
        if (state.Limit != limit)
        {
            throw new ApiException($"semaphore limit conflict (lock: {state.Limit}, local: {limit})");
        }

        return new ReadResult<View>(new View(state.Holders, living, entry.ModifyIndex), index);
    }

    private SemaphoreState ReadState(DirEntry entry)
    {
        if (entry.Flags != Mark)
        {
            throw new ApiException("Existing key does not match semaphore use");
        }

        try
        {
            return entry.Value is { Length: > 0 } value ? SemaphoreState.Decode(value) : new SemaphoreState(limit, []);
        }
        catch (JsonException broken)
        {
            throw new ApiException($"Failed to decode the semaphore's entry {entry.Key}: {broken.Message}");
        }
    }

    private Task<bool> WriteAsync(View view, IEnumerable<string> holders)
    {
        var state = new SemaphoreState(limit, [.. holders.Order(StringComparer.Ordinal)]);
        var entry = new DirEntry
        {
            Key = LockKey,
            Flags = Mark,
            Value = state.Encode(),
            ModifyIndex = view.ModifyIndex,
        };
        return Client.Kv.CompareAndSetAsync(entry, CancellationToken.None);
    }

    private ByteString ContenderKey(string session) => $"{prefix}/{session}";

    /// <param name="Holders">The sessions that have a slot.</param>
    /// <param name="Living">The sessions that still lock their contender entries.</param>
    /// <param name="ModifyIndex">The index of the <c>.lock</c> entry, or 0 if it does not exist.</param>
    private sealed record View(IReadOnlyList<string> Holders, HashSet<string> Living, ulong ModifyIndex)
    {
        /// <summary>The holders whose sessions have expired.</summary>
        public IEnumerable<string> Lost => Holders.Where(it => !Living.Contains(it));

        public bool IsHeldBy(string session) => Holders.Contains(session) && Living.Contains(session);
    }
}
