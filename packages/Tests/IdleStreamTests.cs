using Grpc.Core;
using Grpc.Health.V1;
using Grpc.Net.Client.Configuration;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Praetor.Packages.Tests;

/// <summary>
/// An instance with idle gRPC streams or long polls has open requests and completes none, as a frozen instance does.
/// Each test opens such streams to three instances, skips two seconds, and then makes 20 calls for each second.
/// </summary>
public sealed class IdleStreamTests(AgentProcess agent) : ApplicationTests(agent), IAsyncDisposable
{
    private const int Calls = 300;

    private readonly string _service = $"idle-{Guid.NewGuid():N}";
    private readonly PausedClock _clock = new();
    private readonly List<Instance> _instances = [];
    private readonly List<WebApplication> _applications = [];

    public async ValueTask DisposeAsync()
    {
        foreach (var application in _applications)
        {
            await application.DisposeAsync();
        }
    }

    [Theory]
    [InlineData(HttpProtocols.Http2)]
    [InlineData(HttpProtocols.Http1)]
    public async Task Idle_streams_leave_the_calls_evenly_spread(HttpProtocols protocol)
    {
        var caller = await StartAllAsync(protocol, hasBrokenInstance: false, retries: false);
        await OpenStreamsAsync(caller, 15);

        Assert.Equal(0, await CountFailuresAsync(caller));
        Assert.All(_instances, it => Assert.InRange(it.Served, Calls / 4, Calls / 2));
    }

    // Without retries, the trial request after each 10 seconds of avoidance fails.
    [Theory]
    [InlineData(HttpProtocols.Http2, true, 0)]
    [InlineData(HttpProtocols.Http1, true, 0)]
    [InlineData(HttpProtocols.Http2, false, Calls / 20)]
    [InlineData(HttpProtocols.Http1, false, Calls / 20)]
    public async Task Idle_streams_do_not_send_the_calls_to_a_broken_instance(
        HttpProtocols protocol,
        bool retries,
        int failuresMax
    )
    {
        var caller = await StartAllAsync(protocol, hasBrokenInstance: true, retries);
        await OpenStreamsAsync(caller, 12);

        Assert.InRange(await CountFailuresAsync(caller), 0, failuresMax);
        Assert.All(_instances.Skip(1), it => Assert.InRange(it.Served, Calls / 3, Calls));
    }

    [Fact]
    public async Task New_streams_are_evenly_spread_while_all_instances_are_silent()
    {
        var caller = await StartAllAsync(HttpProtocols.Http1, hasBrokenInstance: false, retries: false);
        await OpenStreamsAsync(caller, 15);
        await OpenStreamsAsync(caller, 60);

        Assert.All(_instances, it => Assert.InRange(it.Streams, 18, 22));
    }

    /// <summary>HTTP/2 stands for gRPC. The broken instance is the first.</summary>
    private async Task<Caller> StartAllAsync(HttpProtocols protocol, bool hasBrokenInstance, bool retries)
    {
        while (_instances.Count < 3)
        {
            await StartInstanceAsync(protocol, new(isBroken: hasBrokenInstance && _instances.Count == 0));
        }

        var app = await StartCallerAsync(it => AddClients(it.Services, retries));
        _applications.Insert(0, app);
        await Eventually.TrueAsync(async () => (await ResolveAsync(app, $"http://{_service}")).Length == 3);
        var http = app.Services.GetRequiredService<IHttpClientFactory>().CreateClient(_service);
        var grpc = app.Services.GetRequiredService<Health.HealthClient>();
        return protocol is HttpProtocols.Http2
            ? new(() => grpc.Watch(new()).ResponseStream.MoveNext(), async () => await grpc.CheckAsync(new()))
            : new(() => http.GetStringAsync("/poll"), () => http.GetStringAsync("/call"));
    }

    private async Task StartInstanceAsync(HttpProtocols protocol, Instance instance)
    {
        var builder = Applications.Builder(Agent);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ConfigureEndpointDefaults(it => it.Protocols = protocol));
        builder.Services.AddSingleton(instance).AddGrpc();
        var app = builder.Build();
        app.MapGrpcService<Instance>();
        app.MapGet("/{kind}", instance.RespondAsync);
        _applications.Add(app);
        _instances.Add(instance);
        await app.StartAsync();
        var port = new Uri(app.Urls.Single()).Port;
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = _service,
                Id = $"{_service}-{port}",
                Port = port,
            }
        );
    }

    private void AddClients(IServiceCollection services, bool retries)
    {
        services.AddPraetorClient(it => it.TimeProvider = _clock);
        var http = services.AddHttpClient(_service, it => it.BaseAddress = new($"http://{_service}"));
        var grpc = services.AddGrpcClient<Health.HealthClient>(it => it.Address = new($"http://{_service}"));
        if (!retries)
        {
            return;
        }

        http.AddResilienceHandler("retry", it => it.AddRetry(new HttpRetryStrategyOptions { Delay = TimeSpan.Zero }));
        var policy = new MethodConfig
        {
            Names = { MethodName.Default },
            RetryPolicy = new()
            {
                MaxAttempts = 3,
                InitialBackoff = TimeSpan.FromMilliseconds(1),
                MaxBackoff = TimeSpan.FromMilliseconds(1),
                BackoffMultiplier = 1,
                RetryableStatusCodes = { StatusCode.Unavailable },
            },
        };
        grpc.ConfigureChannel(it => it.ServiceConfig = new() { MethodConfigs = { policy } });
    }

    /// <summary>A stream that the broken instance rejects is opened again.</summary>
    private async Task OpenStreamsAsync(Caller caller, int total)
    {
        while (_instances.Sum(it => it.Streams) is var open && open < total)
        {
            var stream = caller.OpenStream();
            await Eventually.TrueAsync(() => stream.IsCompleted || _instances.Sum(it => it.Streams) > open);
            Assert.True(!stream.IsCompleted || _instances[0].IsBroken, $"A stream has ended: {stream.Exception}");
        }

        _clock.Pause += TimeSpan.FromSeconds(2);
    }

    private async Task<int> CountFailuresAsync(Caller caller)
    {
        var failures = 0;
        for (var call = 0; call < Calls; call++)
        {
            failures += await Record.ExceptionAsync(caller.Call) is null ? 0 : 1;
            _clock.Pause += TimeSpan.FromMilliseconds(50);
        }

        return failures;
    }

    private sealed record Caller(Func<Task> OpenStream, Func<Task> Call);

    /// <summary>Serves gRPC's health protocol and plain HTTP. A stream gets no response, not even headers.</summary>
    private sealed class Instance(bool isBroken) : Health.HealthBase
    {
        private int _streams;
        private int _served;

        public bool IsBroken => isBroken;

        public int Streams => Volatile.Read(ref _streams);

        public int Served => Volatile.Read(ref _served);

        public Task RespondAsync(HttpContext context) =>
            isBroken
                ? Gateway.Respond(503, "")(context)
                : ServeAsync(isStream: context.Request.Path == "/poll", context.RequestAborted);

        public override async Task<HealthCheckResponse> Check(HealthCheckRequest request, ServerCallContext context)
        {
            await ServeAsync(isStream: false, context.CancellationToken);
            return new();
        }

        public override Task Watch(
            HealthCheckRequest request,
            IServerStreamWriter<HealthCheckResponse> responseStream,
            ServerCallContext context
        ) => ServeAsync(isStream: true, context.CancellationToken);

        private Task ServeAsync(bool isStream, CancellationToken cancellationToken)
        {
            if (isBroken)
            {
                throw new RpcException(new(StatusCode.Unavailable, "The instance is broken."));
            }

            Interlocked.Increment(ref isStream ? ref _streams : ref _served);
            return isStream ? Task.Delay(Timeout.Infinite, cancellationToken) : Task.CompletedTask;
        }
    }
}
