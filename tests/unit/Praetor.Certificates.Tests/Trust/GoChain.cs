using System.Diagnostics;
using System.Text.Json;
using Xunit;

namespace Praetor.Certificates.Tests.Trust;

/// <summary>A chain that <c>chains.go</c> has generated.</summary>
/// <param name="CACertificates">The trusted certificates in PEM form.</param>
/// <param name="Certificates">The peer's own certificate, and those that it sends with it.</param>
/// <param name="Key">The key of the first.</param>
/// <param name="Host">The host that is verified; empty for none.</param>
/// <param name="IsServer">Whether the peer is the server.</param>
/// <param name="Error">Why Go rejects the peer; empty if it accepts it.</param>
internal sealed record GoChain(
    string CACertificates,
    string Certificates,
    string Key,
    string Host,
    bool IsServer,
    string Error
)
{
    /// <summary>Runs Debian's Go.</summary>
    public static async Task<List<GoChain>> GenerateAsync(int seed, int count)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "chains.go");
        var start = new ProcessStartInfo("/usr/lib/go-1.19/bin/go", ["run", program, $"{seed}", $"{count}"])
        {
            RedirectStandardOutput = true,
            Environment = { ["GO111MODULE"] = "off", ["GOFLAGS"] = "" },
        };
        using var go = Process.Start(start)!; // Null only for a shell's process.
        var chains = new List<GoChain>();
        while (await go.StandardOutput.ReadLineAsync() is { } line)
        {
            chains.Add(JsonSerializer.Deserialize<GoChain>(line)!); // It prints objects.
        }

        await go.WaitForExitAsync();
        Assert.Equal(count, chains.Count);
        return chains;
    }
}
