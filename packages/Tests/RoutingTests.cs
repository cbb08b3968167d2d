using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests;

/// <summary>Which instance a request reaches, and what a failure says.</summary>
public sealed class RoutingTests(AgentProcess agent) : ApplicationTests(agent)
{
    [Theory]
    [InlineData("defaults-before")]
    [InlineData("defaults-after")]
    [InlineData("client")]
    [InlineData("after-microsofts-discovery")]
    public async Task Retry_reaches_another_instance_in_every_order_of_the_handlers(string order)
    {
        await using var failing = await ServeAsync(HttpStatusCode.ServiceUnavailable);
        await using var working = await ServeAsync(HttpStatusCode.OK);
        await RegisterAllAsync(order, failing, working);
        var builder = Applications.Builder(Agent);
        AddIf("defaults-before", builder.Services.ConfigureHttpClientDefaults);
        builder.AddPraetorServiceDiscovery();
        AddIf("defaults-after", builder.Services.ConfigureHttpClientDefaults);
        AddIf("client", add => Do(add, builder.Services.AddHttpClient("x")));
        AddIf("after-microsofts-discovery", add => Do(add, builder.Services.AddHttpClient("x").AddServiceDiscovery()));
        await using var caller = builder.Build();
        await Eventually.TrueAsync(async () => (await ResolveAsync(caller, $"http://{order}")).Length == 2);
        var http = caller.Services.GetRequiredService<IHttpClientFactory>().CreateClient("x");

        // With concurrent requests, round-robin alone would send some retries to the same instance.
        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => http.GetStringAsync($"http://{order}")));

        void AddIf(string wanted, Func<Action<IHttpClientBuilder>, object> place)
        {
            if (order == wanted)
            {
                place(it =>
                    it.AddStandardResilienceHandler(options =>
                        (options.Retry.MaxRetryAttempts, options.Retry.Delay) = (1, TimeSpan.Zero)
                    )
                );
            }
        }

        static object Do(Action<IHttpClientBuilder> add, IHttpClientBuilder http)
        {
            add(http);
            return http;
        }
    }

    [Fact]
    public async Task Instance_that_refuses_connections_is_passed_over_without_a_retry_handler()
    {
        await using var working = await ServeAsync(HttpStatusCode.OK);
        await RegisterAllAsync("crashed", working);
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "crashed",
                Id = "dead",
                Port = Ports.Free(),
            }
        );
        var (clock, attempts) = (new FakeTimeProvider(), 0);
        await Eventually.TrueAsync(async () => await CountAsync("crashed") == 2);
        await using var caller = await StartCallerAsync(it =>
            it.Services.Configure<PraetorClientOptions>(options => options.TimeProvider = clock)
                .AddHttpClient("")
                .ConfigurePrimaryHttpMessageHandler(() => new Counting(() => attempts++))
        );
        var http = caller.Services.GetRequiredService<HttpClient>();
        for (var call = 0; call < 10; call++)
        {
            using var response = await http.PostAsync("http://crashed", new StringContent("order"));
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }

        Assert.Equal(11, attempts);
    }

    [Theory]
    [InlineData(303)]
    [InlineData(307)]
    public async Task Request_that_an_instance_has_redirected_is_not_sent_to_another_instance(int status)
    {
        var (received, nowhere) = (0, $"http://127.0.0.1:{Ports.Free()}");
        await using WebApplication one = await RedirectAsync(),
            two = await RedirectAsync();
        await RegisterAllAsync($"moved{status}", one, two);
        await Eventually.TrueAsync(async () => await CountAsync($"moved{status}") == 2);
        await using var caller = await StartCallerAsync();
        var http = caller.Services.GetRequiredService<HttpClient>();
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            http.PostAsync($"http://moved{status}", new StringContent("order"))
        );
        Assert.Equal(1, received);

        async Task<WebApplication> RedirectAsync()
        {
            var app = Applications.Builder(Agent).Build();
            app.Run(it =>
            {
                Interlocked.Increment(ref received);
                it.Response.Headers.Location = nowhere;
                return Results.StatusCode(status).ExecuteAsync(it);
            });
            await app.StartAsync();
            return app;
        }
    }

    // The callback stands for a host that drops packets. The test's own connections must open within the timeout.
    [Fact]
    [Trait("Needs", "Time")]
    public async Task Instance_is_passed_over_after_a_connect_timeout()
    {
        await using var working = await ServeAsync(HttpStatusCode.OK);
        await RegisterAllAsync("silent", working);
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "silent",
                Id = "silent",
                Port = 1,
            }
        );
        await Eventually.TrueAsync(async () => await CountAsync("silent") == 2);
        var timeouts = 0;
        await using var caller = await StartCallerAsync(it =>
            it.Services.ConfigureHttpClientDefaults(http =>
                http.UseSocketsHttpHandler(
                    (handler, _) =>
                        (handler.ConnectTimeout, handler.ConnectCallback) = (TimeSpan.FromSeconds(2), ConnectAsync)
                )
            )
        );
        for (var call = 0; call < 10; call++)
        {
            await GetAsync(caller, "http://silent");
        }

        Assert.Equal(1, timeouts);

        async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
        {
            if (context.DnsEndPoint.Port == 1)
            {
                timeouts++;
                await Task.Delay(Timeout.Infinite, cancellationToken);
            }

            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(context.DnsEndPoint, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
    }

    [Theory]
    [InlineData("http://misspelled", "'misspelled'.*Check the name")]
    [InlineData("http://ill", "'ill'.*critical")]
    [InlineData("http://_v9.well", "'well'.*tag 'v9'")]
    [InlineData("http://v9.well.service.consul", "'well'.*tag 'v9'")]
    [InlineData("https://well", "'well'.*port for https")]
    [InlineData("http://none.query.consul", "prepared query 'none'")]
    [InlineData("http://well.service.mars.consul", "'well' in mars.*cannot be read")]
    public async Task Failure_names_the_service_and_the_reason(string url, string expected)
    {
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "ill",
                Port = 1,
                Checks = [new() { Ttl = TimeSpan.FromHours(1) }],
            }
        );
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "well",
                Port = 1,
                Meta = new Dictionary<string, string> { ["scheme"] = "http" },
            }
        );
        await Eventually.TrueAsync(async () => await CountAsync("ill") + await CountAsync("well") == 2);
        await using var caller = await StartCallerAsync();
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(caller, url));
        Assert.Matches(expected, failure.Message);
        Assert.Contains(
            caller.Services.GetFakeLogCollector().GetSnapshot(),
            it => it.Level == LogLevel.Warning && Regex.IsMatch(it.Message, expected)
        );
    }

    [Theory]
    [InlineData("http://v2.named.service.consul")]
    [InlineData("http://named.service.consul.")]
    [InlineData("http://named.service.dc1.consul")]
    [InlineData("http://v2.named.service.dc1.dc.consul")]
    [InlineData("http://_named._tcp.service.consul")]
    [InlineData("http://_named._v2.service.dc1.consul.")]
    [InlineData("http://nearest.query.consul")]
    public async Task Names_of_the_dns_interface_are_resolved_also_by_the_synchronous_send(string url)
    {
        await using var callee = await StartAsync(
            "named",
            it =>
            {
                it.Configuration["Praetor:Service:Tags:0"] = "v2";
                it.Configuration["Praetor:Service:Id"] = "named";
            }
        );
        if ((await Agent.Client.PreparedQueries.ListAsync()).Value.Count == 0)
        {
            await Agent.Client.PreparedQueries.CreateAsync(
                new()
                {
                    Name = "nearest",
                    Service = new() { Service = "named" },
                }
            );
        }

        await RespondsAsync(callee, url, callee);
#pragma warning disable VSTHRD103 // The synchronous method is what is tested.
        using var response = callee.Services.GetRequiredService<HttpClient>().Send(new(HttpMethod.Get, url));
#pragma warning restore VSTHRD103
        Assert.Equal(callee.Urls.Single(), await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Weights_divide_the_requests()
    {
        await using var heavy = await ServeAsync(HttpStatusCode.OK);
        await using var light = await ServeAsync(HttpStatusCode.Accepted);
        foreach (var (app, weight) in new[] { (heavy, 9), (light, 1) })
        {
            await Agent.Client.Agent.RegisterServiceAsync(
                new()
                {
                    Name = "weighed",
                    Id = $"{weight}",
                    Port = new Uri(app.Urls.Single()).Port,
                    Weights = new() { Passing = weight, Warning = 1 },
                }
            );
        }

        await Eventually.TrueAsync(async () => await CountAsync("weighed") == 2);
        await using var caller = await StartCallerAsync();
        var (http, toLight) = (caller.Services.GetRequiredService<HttpClient>(), 0);
        for (var call = 0; call < 300; call++)
        {
            using var response = await http.GetAsync("http://weighed");
            toLight += response.StatusCode == HttpStatusCode.Accepted ? 1 : 0;
        }

        // The chance of a count outside this range is below 1e-13.
        Assert.InRange(toLight, 1, 90);
    }

    // The instance is registered as Steeltoe does it, and its certificate has only the service's name.
    [Fact]
    public async Task Https_expects_the_name_of_the_service_unless_that_is_turned_off()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=pay", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.Now.AddDays(-1),
            DateTimeOffset.Now.AddDays(1)
        );
        var builder = Applications.Builder(Agent);
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(it => it.Listen(IPAddress.Loopback, 0, port => port.UseHttps(certificate)));
        await using var pay = builder.Build();
        pay.MapGet("/", () => pay.Urls.Single());
        await pay.StartAsync();
        await Agent.Client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "pay",
                Port = new Uri(pay.Urls.Single()).Port,
                Tags = ["v1"],
                Meta = new Dictionary<string, string> { ["secure"] = "true" },
            }
        );
        await Eventually.TrueAsync(async () => await CountAsync("pay") == 1);

        await using var caller = await StartCallerAsync(Trust);
        Assert.Equal(pay.Urls.Single(), await GetAsync(caller, "https+http://_v1.pay"));
        await using var proxy = await ProxyAsync(
            "https://pay",
            it => new ProxyBuilder(it.Services).ConfigureHttpClient((_, handler) => Trusting(handler)),
            host: "pay"
        );
        await RespondsAsync(caller, proxy.Urls.Single(), pay);
        await using var byAddress = await StartCallerAsync(it =>
        {
            it.Configuration["Praetor:Discovery:UseServiceNameAsHost"] = "false";
            Trust(it);
        });
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(byAddress, "https://pay"));
        Assert.Equal(HttpRequestError.SecureConnectionError, failure.HttpRequestError);

        void Trust(WebApplicationBuilder it) =>
            it.Services.AddHttpClient("").UseSocketsHttpHandler((handler, _) => Trusting(handler));

        void Trusting(SocketsHttpHandler handler) =>
            handler.SslOptions.CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                CustomTrustStore = { certificate },
                RevocationMode = X509RevocationMode.NoCheck,
            };
    }

    [Fact]
    public async Task Named_clients_share_one_query_for_a_service()
    {
        await using var callee = await StartAsync("popular");
        await using var gateway = await Gateway.StartAsync(Agent);
        var firstReads = 0;
        gateway.Fault = it =>
        {
            Interlocked.Add(ref firstReads, it.Query.ContainsKey("index") ? 0 : 1);
            return null;
        };
        await using var caller = await StartCallerAsync(it =>
            it.Configuration["Praetor:Address"] = $"{gateway.Address}"
        );
        var factory = caller.Services.GetRequiredService<IHttpClientFactory>();
        await Task.WhenAll(
            Enumerable.Range(0, 20).Select(it => factory.CreateClient($"{it}").GetStringAsync("http://popular"))
        );
        // A read that times out on a loaded host is repeated.
        Assert.InRange(firstReads, 1, 5);
    }

    private async Task RegisterAllAsync(string name, params WebApplication[] instances)
    {
        foreach (var port in instances.Select(it => new Uri(it.Urls.Single()).Port))
        {
            await Agent.Client.Agent.RegisterServiceAsync(
                new()
                {
                    Name = name,
                    Id = $"{name}-{port}",
                    Port = port,
                }
            );
        }
    }

    private async Task<WebApplication> ServeAsync(HttpStatusCode status)
    {
        var app = Applications.Builder(Agent).Build();
        app.Run(Results.StatusCode((int)status).ExecuteAsync);
        await app.StartAsync();
        return app;
    }

    // YARP cannot be added twice, so this gives access to its settings after it has been added.
    private sealed record ProxyBuilder(IServiceCollection Services) : IReverseProxyBuilder;

    private sealed class Counting(Action count) : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            count();
            return base.SendAsync(request, cancellationToken);
        }
    }
}
