// Compares a call to http://orders with a call to the same server's address, one at a time over loopback, where any
// overhead weighs most. The calls alternate, so that all see the same load of the host. The third client shows what
// Microsoft's resolver costs without Praetor.
using System.Diagnostics;
using Praetor.Client;
using Praetor.Testing;

const int Calls = 50_000;

var starts = new List<double>();
while (starts.Count < 21)
{
    var began = Stopwatch.GetTimestamp();
    await using var server = await PraetorTestServer.StartAsync();
    starts.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
}

Console.WriteLine($"start of a test server: first {starts[0]:F0} ms, median {starts.Order().ElementAt(10):F0} ms");

await using var agent = await PraetorTestServer.StartAsync();
var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0", $"--Praetor:Address={agent.Address}"]);
builder.Logging.ClearProviders();
builder.AddPraetor("orders", it => it.HeartbeatInterval = TimeSpan.FromHours(1));
await using var app = builder.Build();
app.MapGet("/", () => "ok");
await app.StartAsync();
await agent.Client.WatchServiceAsync("orders").FirstAsync(it => it.Value.Count > 0);

await using var plain = new ServiceCollection().AddHttpClient().BuildServiceProvider();
app.Configuration["Services:listed.example:http:0"] = app.Urls.Single();
(string Name, HttpClient Client, Uri Address)[] cases =
[
    ("fixed address", plain.GetRequiredService<HttpClient>(), new(app.Urls.Single())),
    ("discovered", app.Services.GetRequiredService<HttpClient>(), new("http://orders")),
    (
        "from appsettings",
        app.Services.GetRequiredService<IHttpClientFactory>().CreateClient("listed"),
        new("http://listed.example")
    ),
];
await MeasureAsync();

var agentCalls = 0;
using var listener = new ActivityListener
{
    ShouldListenTo = source => source.Name == PraetorClient.Name,
    Sample = (ref _) => ActivitySamplingResult.AllData,
    ActivityStarted = _ => Interlocked.Increment(ref agentCalls),
};
ActivitySource.AddActivityListener(listener);
var medians = await MeasureAsync();
foreach (var (it, median) in cases.Zip(medians))
{
    Console.WriteLine($"{it.Name}: median {median:F1} us, {median / medians[0] - 1:+0.0%;-0.0%}");
}

Console.WriteLine($"{agentCalls} requests to the agent during {Calls} discovered calls");

async Task<double[]> MeasureAsync()
{
    var times = Array.ConvertAll(cases, _ => new double[Calls]);
    for (var call = 0; call < Calls; call++)
    {
        foreach (var which in Enumerable.Range(0, cases.Length).Shuffle())
        {
            var began = Stopwatch.GetTimestamp();
            await cases[which].Client.GetStringAsync(cases[which].Address);
            times[which][call] = Stopwatch.GetElapsedTime(began).TotalMicroseconds;
        }
    }

    return Array.ConvertAll(times, it => it.Order().ElementAt(Calls / 2));
}
