using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Requests;

/// <summary>Bug: sixty short writes of one token, each of which was costly to apply, delayed all other writes by their sum.</summary>
public sealed class WritePaceTests
{
    private static readonly TimeSpan Cost = TimeSpan.FromMilliseconds(500);

    private readonly SimWorld _world = new(seed: 1);
    private readonly WritePace _pace;
    private bool _isValid = true;

    public WritePaceTests() => _pace = new(_world, (_, _, _) => ValueTask.FromResult(_isValid));

    [Fact]
    public void Token_gets_a_quarter_of_the_time_and_delays_no_other() =>
        Run(async () =>
        {
            await WriteAsync("a", KvMethods.Apply);
            var burst = Task.WhenAll(Enumerable.Range(0, 10).Select(_ => WriteAsync("a", KvMethods.Apply)));
            var other = WriteAsync(NameBeside("a"), KvMethods.Apply);

            Assert.True(other.IsCompleted);
            await burst;
            Assert.InRange(_world.Now, (10 * 4 * Cost) - TimeSpan.FromSeconds(1), 10 * 4 * Cost);
        });

    [Fact]
    public void New_tokens_together_get_half_of_the_time_for_entries() =>
        Run(async () =>
        {
            for (var token = 0; token <= 10; token++)
            {
                await WriteAsync($"{token}", ConfigEntryMethods.Apply);
            }

            Assert.True(_world.Now >= (10 * 2 * Cost) - TimeSpan.FromSeconds(1));
        });

    [Fact]
    public void Token_that_was_deleted_in_the_queue_writes_nothing() =>
        Run(async () =>
        {
            await WriteAsync("a", KvMethods.Apply);
            var waiting = WriteAsync("a", KvMethods.Apply);
            _isValid = false;

            Assert.Equal(RpcErrorKind.RateLimited, (await waiting).Error?.Kind);
        });

    private void Run(Func<Task> test) => _world.Run(test, limit: TimeSpan.FromHours(1));

    /// <summary>Accounts are found by a hash that differs between processes; its lowest bit keeps two apart.</summary>
    private static string NameBeside(string name) =>
        Enumerable
            .Range(0, 1000)
            .Select(static n => $"{n}")
            .First(it =>
                ((it.GetHashCode(StringComparison.Ordinal) ^ name.GetHashCode(StringComparison.Ordinal)) & 1) == 1
            );

    private async Task<RpcResult<bool>> WriteAsync(string token, RpcMethod method) =>
        await _pace.RunAsync(
            method,
            new Caller(
                method.Name,
                token,
                new Authorizer(new RuleSet([], allowsByDefault: false), token),
                IsStateConfirmed: false
            ),
            static () =>
            {
                WritePace.Charge(Cost);
                return ValueTask.FromResult(RpcResult.Of(true));
            },
            CancellationToken.None
        );
}
