using Praetor.TestKit.Histories;
using Xunit;
using static Praetor.TestKit.Histories.KeyAction;

namespace Praetor.TestKit.Tests.Histories;

/// <summary>
/// Random histories, against every order of their operations and against a register that is linearizable by
/// construction.
/// </summary>
public sealed class LinearizabilityPropertyTests
{
    [Fact]
    public void Verdict_on_short_histories_matches_an_exhaustive_search()
    {
        var verdicts = new int[2];
        foreach (var seed in TestSeeds.Range(0, 30_000))
        {
            var history = ShortHistory(new Random(seed));
            var expected = IsExplained([], [.. history]);
            var violations = LinearizabilityChecker.Check(history);
            Assert.True(expected == (violations.Count == 0), $"Seed {seed}:\n{string.Join('\n', history)}");
            verdicts[expected ? 1 : 0]++;
        }

        Assert.All(
            verdicts,
            count => Assert.True(count > 2_000, $"{verdicts[0]} bad and {verdicts[1]} good histories")
        );
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Long_histories_of_a_correct_register_pass_and_fail_with_one_stale_read(int seed)
    {
        var history = LongHistory(
            new Random(TestSeeds.Shift(seed)),
            clients: 10,
            operations: Effort.IsFull ? 3_000 : 600
        );
        Assert.Empty(LinearizabilityChecker.Check(history));

        var last = history.FindLast(static operation => operation.Action is Read)!;
        var stale = last with { Action = new Read("stale", null) };
        Assert.Single(LinearizabilityChecker.Check([.. history.Where(operation => operation != last), stale]));
    }

    /// <summary>
    /// Tries every order in which no operation comes before one that had returned when it was called.
    /// </summary>
    private static bool IsExplained(IReadOnlyList<KeyAction> order, IReadOnlyList<Operation> left)
    {
        KeyState? state = default(KeyState);
        foreach (var action in order)
        {
            state = state is { } before ? action.Apply(before) : null;
        }

        if (state is null)
        {
            return false;
        }

        return left.All(static operation => operation.Returned is null)
            || left.Any(next =>
                left.All(other => next.Called < (other.Returned ?? long.MaxValue))
                && IsExplained([.. order, next.Action], [.. left.Where(operation => operation != next)])
            );
    }

    private static List<Operation> ShortHistory(Random random)
    {
        var times = Enumerable.Range(0, 12).Select(static at => (long)at).ToArray();
        random.Shuffle(times);
        return
        [
            .. Enumerable
                .Range(0, random.Next(2, 7))
                .Select(at =>
                {
                    var (one, other) = (times[2 * at], times[(2 * at) + 1]);
                    var action = AnyAction(random);
                    return action.At(
                        Math.Min(one, other),
                        action is not Read && random.Next(4) == 0 ? null : Math.Max(one, other)
                    );
                }),
        ];
    }

    private static KeyAction AnyAction(Random random)
    {
        var (value, session) = ($"v{random.Next(2)}", $"s{random.Next(2)}");
        bool? succeeded = random.Next(4) switch
        {
            0 => null,
            1 => false,
            _ => true,
        };
        return random.Next(9) switch
        {
            0 => new Put(value),
            1 => new Delete(),
            2 => new CompareAndSet(random.Next(2) == 0 ? null : $"v{random.Next(2)}", value, succeeded),
            3 => new Acquire(session, value, succeeded),
            4 => new Release(session, value, succeeded),
            5 => new EndSession(session),
            _ => new Read(random.Next(3) == 0 ? null : value, random.Next(2) == 0 ? null : session),
        };
    }

    /// <summary>
    /// Clients of a register each of whose operations takes effect at one instant between its call and its response.
    /// </summary>
    private static List<Operation> LongHistory(Random random, int clients, int operations)
    {
        var history = new List<Operation>();
        var begun = new (long Called, KeyAction? Done)[clients];
        string? value = null;
        for (var now = 1L; history.Count < operations; now++)
        {
            ref var client = ref begun[random.Next(clients)];
            if (client.Called == 0)
            {
                client = (now, null);
            }
            else if (client.Done is null)
            {
                client.Done = random.Next(3) switch
                {
                    0 => new Put(value = $"{now}"),
                    1 => new CompareAndSet(value, value = $"{now}", true),
                    _ => new Read(value, null),
                };
            }
            else
            {
                var isPending = client.Done is not Read && random.Next(100) == 0;
                history.Add(client.Done.At(client.Called, isPending ? null : now));
                client = default;
            }
        }

        // Those that are in progress at the end took effect and have no response.
        history.AddRange(
            begun.Where(static it => it.Done is not null and not Read).Select(it => it.Done!.At(it.Called))
        );
        return history;
    }
}
