using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Requests;

/// <summary>Bug: sixty short writes of one token, each of which was costly to apply, delayed all other writes by their sum.</summary>
public sealed class WritePaceTests
{
    private static readonly TimeSpan Cost = TimeSpan.FromMilliseconds(500);

    private readonly SimWorld _world = new(seed: 1);
    private readonly StateStore _store = new();
    private readonly WritePace _pace;
    private bool _isValid = true;

    public WritePaceTests() => _pace = new(_world, _store, (_, _, _) => ValueTask.FromResult(_isValid));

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

    /// <summary>Bug: a hundred transactions that deleted many records and were rolled back all entered the log before the first was charged.</summary>
    [Theory]
    [InlineData(KvOp.DeleteTree, 1, 1)]
    [InlineData(KvOp.DeleteTree, 100, 4)]
    [InlineData(KvOp.Set, 1, 100)]
    public void Few_transactions_that_may_be_large_are_in_the_log_at_once(string verb, int tokens, int expected) =>
        AssertAtOnce(expected, tokens, new TxnRequest { Ops = [new TxnOp { KV = new TxnKvOp { Verb = verb } }] });

    /// <summary>Bug: 150 checks of a node with 20,000 instances, sent at once, stopped all writes for ten seconds.</summary>
    [Theory]
    [InlineData(511, true, 100)]
    [InlineData(511, false, 100)]
    [InlineData(512, true, 1)]
    [InlineData(512, false, 1)]
    public void Checks_of_a_large_node_are_changed_one_at_a_time(int checks, bool isDeletion, int expected)
    {
        HealthCheck[] all = [.. Enumerable.Range(0, checks).Select(static it => new HealthCheck { CheckID = $"{it}" })];
        var request = new RegisterRequest
        {
            Node = "n",
            Service = new() { ID = "web", Service = "web" },
        };
        using var transaction = _store.Begin(1);
        transaction.EnsureRegistration(request with { Checks = all });
        transaction.Commit();

        AssertAtOnce(
            expected,
            tokens: 1,
            isDeletion ? new DeregisterRequest { Node = "N", CheckID = "0" } : request with { Check = all[0] }
        );
    }

    private void AssertAtOnce(int expected, int tokens, object request) =>
        Run(async () =>
        {
            var (running, most) = (0, 0);

            await Task.WhenAll(
                Enumerable
                    .Range(0, 100)
                    .Select(it => WriteAsync($"{it % tokens}", TxnMethods.Apply, request, CommitAsync))
            );

            Assert.Equal(expected, most);

            async ValueTask<RpcResult<bool>> CommitAsync()
            {
                most = Math.Max(most, ++running);
                await Task.Delay(Cost, _world);
                running--;
                return true;
            }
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

    private Task<RpcResult<bool>> WriteAsync(string token, RpcMethod method) =>
        WriteAsync(
            token,
            method,
            request: null,
            static () =>
            {
                WritePace.Charge(Cost);
                return ValueTask.FromResult(RpcResult.Of(true));
            }
        );

    private async Task<RpcResult<bool>> WriteAsync(
        string token,
        RpcMethod method,
        object? request,
        Func<ValueTask<RpcResult<bool>>> write
    )
    {
        var rights = new Authorizer(new RuleSet([], allowsByDefault: false), token);
        var caller = new Caller(method.Name, token, rights, IsStateConfirmed: false);
        return await _pace.RunAsync(method, request, caller, write, CancellationToken.None);
    }
}
