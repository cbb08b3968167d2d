using Praetor.Model.Catalog;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Kv;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>Applies a change stream, pauses and changes its server at random, and records each copy that it had.</summary>
internal sealed class StreamClient(ServerWorld world, Random random, ChangeStreamRequest request)
{
    private readonly SortedDictionary<string, string> _copy = new(StringComparer.Ordinal);

    /// <summary>The start of the names of the records that this client follows.</summary>
    public string Prefix { get; } = request.Service.Length > 0 ? $"{request.Service}/" : $"{request.Prefix}";

    /// <summary>Each complete copy with its index, and with the time at which the client had it.</summary>
    public List<(ulong Index, TimeSpan At, string[] Records)> Copies { get; } = [];

    public List<string> Resets { get; } = [];

    public int Changes { get; private set; }

    public static string Describe(DirEntry entry) => $"{entry.Key}={entry.Flags}@{entry.ModifyIndex}";

    public static string Describe(CheckServiceNode it) =>
        $"{it.Service?.Service}/{it.Node?.Name}={it.Service?.Port},{it.Node?.Address},"
        + string.Concat(it.Checks?.Select(static check => check.Status) ?? []);

    public async Task RunAsync(Func<bool> isOver)
    {
        var slot = world.Slots[0];
        while (!isOver())
        {
            var result = await slot.TryAsync(ChangeStreamMethods.Read, request);
            if (result is { Error: null, Value: var reply })
            {
                Apply(reply);
                request = request.ContinueAfter(reply);
            }

            // The pauses let writes come between the pages of a state. A long pause can outlast the history.
            if (result is not { Error: null } || !request.StateAfter.IsEmpty || random.Next(4) == 0)
            {
                slot = world.Slots[random.Next(ServerWorld.Count)];
                request = request with { MinQueryIndex = 0 };
                await world.Pools.PassAsync(
                    TimeSpan.FromMilliseconds(random.Next(1, random.Next(30) == 0 ? 30_000 : 1000))
                );
            }
        }
    }

    private void Apply(ChangeStreamReply reply)
    {
        var index = request.Cursor?.Index ?? 0;
        if (reply.Reset.Length > 0)
        {
            Resets.Add(reply.Reset);
            _copy.Clear();
        }

        if (reply.State is { } page)
        {
            Apply(page);
        }

        foreach (var change in reply.Changes ?? [])
        {
            RequireOrder(index + 1, change.Index);
            index = change.Index;

            // The copy before the change shows whether an earlier change was skipped.
            Record(index - 1);
            Apply(change);
            Record(index);
            Changes++;
        }

        RequireOrder(index, reply.Index);
        if (reply.StateAfter.IsEmpty)
        {
            Record(reply.Index);
        }
    }

    private void Apply(ChangeSet set)
    {
        foreach (var record in (set.Entries ?? []).Select(Describe).Concat((set.Instances ?? []).Select(Describe)))
        {
            _copy[record.Split('=')[0]] = record;
        }

        var keys = (set.DeletedKeys ?? []).Select(static key => $"{key}");
        foreach (var name in keys.Concat((set.DeletedInstances ?? []).Select(it => Prefix + it.Node)))
        {
            if (!_copy.Remove(name))
            {
                throw new SafetyException($"The change {set.Index} deletes {name}, which the client never had");
            }
        }
    }

    private void Record(ulong index) => Copies.Add((index, world.Time.Now, [.. _copy.Values]));

    private static void RequireOrder(ulong indexMin, ulong index)
    {
        if (index < indexMin)
        {
            throw new SafetyException($"The stream went back from index {indexMin} to {index}");
        }
    }
}
