using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

public sealed class AwaitedEntriesTests
{
    private readonly AwaitedEntries _awaited = new();

    [Fact]
    public void Requests_of_committed_entries_are_taken_in_order()
    {
        var requests = Enumerable.Range(1, 3).Select(index => Add((ulong)index, term: 1)).ToList();
        var taken = _awaited.TakeCommitted(new LogIndex(2), static _ => new Term(1), out _);
        Assert.Equal(requests[..2], taken.Select(it => it.Request));
        Assert.Equal([1UL, 2UL], taken.Select(it => it.Index.Value));
    }

    /// <summary>
    /// The old leader's loop was blocked while its successor was elected. The first batch that it takes replaces its
    /// entry 3 and commits the replacement: the client whose write was lost got the response that it was applied.
    /// </summary>
    [Fact]
    public async Task Request_whose_entry_was_replaced_is_not_acknowledged()
    {
        var lost = Add(3, term: 1);
        Assert.Empty(_awaited.TakeCommitted(new LogIndex(3), static _ => new Term(2), out _));
        _awaited.EndLost(leads: null);
        Assert.Equal(ProposeStatus.LeadershipLost, (await lost.Completion.Task).Status);
    }

    [Fact]
    public async Task Leader_of_a_new_term_keeps_only_the_requests_of_that_term()
    {
        var (old, present) = (Add(3, term: 1), Add(4, term: 2));
        _awaited.EndLost(leads: new Term(2));
        Assert.Equal(ProposeStatus.LeadershipLost, (await old.Completion.Task).Status);
        Assert.False(present.Completion.Task.IsCompleted);
        _awaited.Stop();
        Assert.Equal(ProposeStatus.Stopped, (await present.Completion.Task).Status);
    }

    private PendingProposal Add(ulong index, ulong term)
    {
        var request = new PendingProposal(LogEntryType.Command, default);
        _awaited.Add(request, new LogIndex(index), new Term(term), acceptedAt: 0);
        return request;
    }
}
