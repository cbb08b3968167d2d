using System.Text;
using CsCheck;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Coordinates;
using Praetor.Model.Kv;
using Praetor.Model.Sessions;
using Praetor.State.Watches;
using Xunit;

namespace Praetor.State.Tests.ModelBased;

/// <summary>
/// Goal: the store does what the naive state does. Method: random logs are applied to both. After each entry the
/// outcome, every response and every index are compared, and for every query someone waits: it must have woken exactly
/// if its response is another one, or if the index that is its own moved.
/// </summary>
public sealed class StateModelTests
{
    [Fact]
    public void Store_returns_results_and_wakes_queries_like_a_naive_model() =>
        Command.Logs.Sample(log => Run(log), iter: 150, print: log => string.Join("\n", log.AsEnumerable()));

    /// <summary>Each third entry is discarded after it has written, beside those that are rejected.</summary>
    [Fact]
    public void Entries_give_the_same_state_whether_published_together_or_one_by_one() =>
        Command.Logs.Sample(
            log => Assert.Equal(Responses(log, static it => it.Commit()), Responses(log, static it => it.Stage())),
            iter: 300,
            print: log => string.Join("\n", log.AsEnumerable())
        );

    [Fact]
    public void State_size_excludes_trial_writes_and_discarded_entries() =>
        Command.Logs.Sample(
            static log =>
            {
                var (disturbed, plain) = (new StateStore(), new StateStore());
                foreach (var (place, command) in log.Index())
                {
                    using (var trial = disturbed.BeginTrial())
                    {
                        Apply(log[^(place + 1)], trial);
                    }

                    using var transaction = disturbed.Begin((ulong)place + 1);
                    if (!Apply(command, transaction).IsRejected && place % 3 != 2)
                    {
                        (place % 4 == 0 ? transaction.Commit : (Action)transaction.Stage)();
                        using var same = plain.Begin((ulong)place + 1);
                        Apply(command, same);
                        same.Commit();
                    }
                }

                disturbed.Publish();
                Assert.Equal(plain.Bytes, disturbed.Bytes);
                Assert.Equal(
                    Query.All().Select(it => it.Store(plain.View(), null)),
                    Query.All().Select(it => it.Store(disturbed.View(), null))
                );
            },
            iter: 100
        );

    private static List<string> Responses(Command[] log, Action<StateTransaction> keep)
    {
        var store = new StateStore();
        foreach (var (place, command) in log.Index())
        {
            using var transaction = store.Begin((ulong)place + 1);
            if (!Apply(command, transaction).IsRejected && place % 3 != 2)
            {
                keep(transaction);
            }
        }

        store.Publish();
        return Query.All().ConvertAll(query => $"{query.Name}: {query.Store(store.View(), null)}");
    }

    private static void Run(Command[] log)
    {
        var queries = Query.All();
        var store = new StateStore();
        var naive = new NaiveState();
        var index = 0UL;
        foreach (var command in log)
        {
            index++;
            var snapshot = store.View();
            var watches = queries.ConvertAll(_ => new WatchSet());
            var before = queries.Select((query, place) => query.Store(snapshot, watches[place])).ToList();
            // Every second one waits only after the change: it must not miss it.
            WakesAtOnce(watches, 0);
            var ownBefore = queries.ConvertAll(query => query.Own(naive));
            naive = ApplyToBoth(command, index, store, naive);
            WakesAtOnce(watches, 1);
            var now = store.View();
            var after = queries.ConvertAll(query => query.Store(now, null));
            for (var place = 0; place < queries.Count; place++)
            {
                var name = $"{queries[place].Name} at {index}";
                Assert.Equal((name, queries[place].Naive(naive)), (name, after[place]));
                var isToWake = before[place].Text != after[place].Text || ownBefore[place] != queries[place].Own(naive);
                Assert.Equal((name, isToWake), (name, watches[place].Changed.IsCompleted));
                watches[place].Dispose();
            }

            Assert.Equal(0, store.WatchCount);
        }
    }

    private static void WakesAtOnce(List<WatchSet> watches, int parity)
    {
        for (var place = parity; place < watches.Count; place += 2)
        {
            _ = watches[place].Changed;
        }
    }

    private static NaiveState ApplyToBoth(Command command, ulong index, StateStore store, NaiveState naive)
    {
        var next = naive.Copy();
        var commands = new NaiveCommands(next, index);
        var expected = commands.Apply(command);
        using var transaction = store.Begin(index);
        var outcome = Apply(command, transaction);
        Assert.Equal(expected, (outcome.IsDone, outcome.Rejection));
        if (outcome.IsRejected)
        {
            return naive;
        }

        Assert.Equal(
            commands.LockDelays.Order(StringComparer.Ordinal),
            transaction
                .LockDelays.Select(delay => $"{delay.Key} {delay.Delay.ToTimeSpan().TotalSeconds}")
                .Order(StringComparer.Ordinal)
        );
        transaction.Commit();
        next.MoveIndexes(naive, index);
        return next;
    }

    private static WriteOutcome Apply(Command command, StateTransaction transaction)
    {
        switch (command)
        {
            case Register register:
                return transaction.EnsureRegistration(ToRequest(register));
            case Deregister of:
                transaction.Deregister(
                    new DeregisterRequest
                    {
                        Node = of.Node,
                        ServiceID = of.ServiceId,
                        CheckID = of.CheckId,
                    }
                );
                return WriteOutcome.Done;
            case SessionCreate create:
                return transaction.SessionCreate(ToSession(create));
            case SessionDestroy destroy:
                transaction.SessionDestroy(destroy.Id);
                return WriteOutcome.Done;
            case Locate locate:
                transaction.UpdateCoordinates([
                    BuildCoordinate(locate.Node, locate.Segment, locate),
                    BuildCoordinate(locate.Second, "", locate),
                ]);
                return WriteOutcome.Done;
            case Reap reap:
                transaction.ReapTombstones(transaction.Index - Math.Min(reap.Age, transaction.Index));
                return WriteOutcome.Done;
            default:
                return Apply((KvWrite)command, transaction);
        }
    }

    private static WriteOutcome Apply(KvWrite write, StateTransaction transaction)
    {
        var entry = new DirEntry
        {
            Key = write.Key,
            Value = Encoding.UTF8.GetBytes(write.Value),
            Session = write.Session,
        };
        var guess = write.Guess switch
        {
            0 => 0UL,
            1 => transaction.View.KvGet(null, write.Key).Value?.ModifyIndex ?? 0,
            _ => 1_000_000UL,
        };
        switch (write.Verb)
        {
            case KvVerb.Cas:
                return transaction.KvSetIfUnchanged(entry, guess);
            case KvVerb.DeleteCas:
                return transaction.KvDeleteIfUnchanged(write.Key, guess);
            case KvVerb.Lock or KvVerb.LockAgain:
                return transaction.KvLock(entry);
            case KvVerb.Unlock:
                return transaction.KvUnlock(entry);
            case KvVerb.Delete:
                transaction.KvDelete(write.Key);
                return WriteOutcome.Done;
            case KvVerb.DeleteTree:
                transaction.KvDeleteTree(write.Key);
                return WriteOutcome.Done;
            default:
                transaction.KvSet(entry);
                return WriteOutcome.Done;
        }
    }

    private static RegisterRequest ToRequest(Register register) =>
        new()
        {
            Node = register.Node,
            ID = register.Id,
            Address = register.Address,
            SkipNodeUpdate = register.SkipNodeUpdate,
            Service = register.Service is { } service
                ? new NodeService
                {
                    ID = service.Id,
                    Service = service.Name,
                    Port = service.Port,
                }
                : null,
            Check = register.Check is { } check
                ? new HealthCheck
                {
                    CheckID = check.Id,
                    Status = check.Status,
                    ServiceID = check.ServiceId,
                }
                : null,
        };

    private static Coordinate BuildCoordinate(string node, string segment, Locate locate) =>
        new()
        {
            Node = node,
            Segment = segment,
            Coord = new NetworkCoordinate { Height = locate.Milliseconds },
        };

    private static Session ToSession(SessionCreate create) =>
        new()
        {
            ID = create.Id,
            Node = create.Node,
            NodeChecks = create.Check.Length == 0 ? null : [create.Check],
            Behavior = create.Deletes ? SessionBehavior.Delete : SessionBehavior.Release,
            LockDelay = GoDuration.FromSeconds(create.DelaySeconds),
        };
}
