using System.Collections.Concurrent;
using System.Text;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.RemoteExecution;
using Praetor.Model.Events;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Agent.Tests.RemoteExecution;

/// <summary>
/// Goal: an agent reports to <c>consul exec</c> as Consul's agents do. Method: a key/value store in memory.
/// </summary>
public sealed class RemoteExecutorTests : IServerLink
{
    private static readonly UserEvent Event = new()
    {
        ID = "1",
        Name = "_rexec",
        Payload = """{"Prefix":"_rexec","Session":"s"}"""u8.ToArray(),
    };

    private readonly ConcurrentDictionary<string, string> _store = new()
    {
        ["_rexec/s/job"] = """{"Command":"echo hi","Wait":2000000000}""",
    };

    private readonly TaskCompletionSource _hasExited = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task Command_is_acknowledged_and_its_output_and_exit_code_are_written_under_the_session()
    {
        await RunAsync(isEnabled: true, _hasExited.Task);

        Assert.Equal("", _store["_rexec/s/web-1/ack"]);
        Assert.Equal("echo hi", _store["_rexec/s/web-1/out/00000"]);
        Assert.Equal("3", _store["_rexec/s/web-1/exit"]);
    }

    [Fact]
    public async Task Nothing_is_run_where_remote_execution_is_disabled()
    {
        await RunAsync(isEnabled: false, Task.CompletedTask);

        Assert.Single(_store);
    }

    /// <summary>Bug: nothing was logged, and 32 such jobs ended the agent.</summary>
    [Fact]
    public async Task An_unexpected_exception_in_a_job_is_logged_and_ends_only_the_job()
    {
        _store["_rexec/s/job"] = """{"Command":""}""";
        var logged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var log = new LogRecorder();
        log.Logged = () =>
        {
            if (log.Lines[^1] is { Level: LogLevel.Error, Exception: ArgumentException })
            {
                logged.SetResult();
            }
        };

        await RunAsync(isEnabled: true, logged.Task, log.CreateLogger<RemoteExecutor>());
    }

    /// <summary>Bug: heartbeats came at most every 500 ms, so a shorter wait gave up on a silent job.</summary>
    [Theory]
    [InlineData(0, 500)]
    [InlineData(1, 50)]
    [InlineData(400, 100)]
    [InlineData(60_000, 500)]
    public async Task Short_wait_makes_the_agent_report_more_often(int waitMilliseconds, int delayMilliseconds)
    {
        var clock = new RecordingClock();

        await using var output = new RemoteOutput(
            new() { Prefix = "_rexec", Session = "s" },
            new RemoteReports("web-1", "dc1", static () => "", this),
            TimeSpan.FromMilliseconds(waitMilliseconds),
            clock,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(TimeSpan.FromMilliseconds(delayMilliseconds), clock.Delay);
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        object reply;
        if (request is KvsRequest { Op: KvOp.Lock, Entry: { Session: "s" } entry })
        {
            _store[entry.Key.ToString()] = Encoding.UTF8.GetString(entry.Value ?? []);
            reply = true;
            if (entry.Key.ToString().EndsWith("/exit", StringComparison.Ordinal))
            {
                _hasExited.TrySetResult();
            }
        }
        else
        {
            var value = Encoding.UTF8.GetBytes(_store[((KeyRequest)(object)request!).Key.ToString()]);
            reply = new IndexedDirEntries { Entries = [new DirEntry { Value = value }] };
        }

        return ValueTask.FromResult<RpcResult<TReply>>((TReply)reply);
    }

    private async Task RunAsync(bool isEnabled, Task until, ILogger<RemoteExecutor>? logger = null)
    {
        var executor = new RemoteExecutor(
            isEnabled,
            new RemoteReports("web-1", "dc1", static () => "", this),
            new FakeCommand(),
            TimeProvider.System,
            logger ?? NullLogger<RemoteExecutor>.Instance
        );
        using var stop = new CancellationTokenSource();
        var running = executor.RunAsync(stop.Token);
        executor.Requested(Event);
        await until.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    /// <summary>Records the delay of the last timer, which never fires.</summary>
    private sealed class RecordingClock : TimeProvider
    {
        public TimeSpan Delay { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Delay = dueTime;
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
