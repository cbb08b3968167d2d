// Performs operations of the .NET packages for bench/wide.py. Each line of standard input is one request, for example
// "key app/color". The reply is one line with the number of bytes, instances or settings that were read.
// CONSUL_HTTP_ADDR and CONSUL_HTTP_TOKEN select the agent and the ACL token.
using Microsoft.Extensions.Configuration;
using Praetor.Client;

using var client = new PraetorClient();
while (Console.ReadLine() is { } request)
{
    Console.WriteLine(
        request.Split(' ') switch
        {
            ["key", var key] => (await client.KeyValue.GetAsync(key)).Value?.Value.Length ?? 0,
            ["health", var name] => (await client.Health.ListInstancesAsync(name, new() { Passing = true }))
                .Value
                .Count,
            ["configuration", var prefix] => CountSettings(prefix),
            _ => throw new FormatException(
                $"The request '{request}' is unknown. Send 'key KEY', 'health SERVICE' or 'configuration PREFIX'."
            ),
        }
    );
}

// The provider starts to watch the prefix after it has loaded the settings. Its disposal cancels that watch.
static int CountSettings(string prefix)
{
    using var configuration = (ConfigurationRoot)new ConfigurationBuilder().AddPraetor(prefix).Build();
    return configuration.Providers.Single().GetChildKeys([], null).Count();
}
