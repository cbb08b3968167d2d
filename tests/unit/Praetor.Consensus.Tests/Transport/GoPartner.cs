using System.Diagnostics;
using System.Text.Json;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// A server with a real HashiCorp Raft node: the program of tests/end-to-end/go-partner, which PRAETOR_GO_PARTNER names.
/// </summary>
internal sealed class GoPartner : IAsyncDisposable
{
    private readonly Process _process;
    private readonly HttpClient _http;

    private GoPartner(Process process, string host) =>
        (_process, Host, _http) = (process, host, new HttpClient { BaseAddress = new Uri($"http://{host}:8400") });

    public string Host { get; }

    public string Address => $"{Host}:8300";

    /// <summary>Starts one; skips the test where there is no such program.</summary>
    /// <param name="host">An address on loopback; its ports 8300, 8301, 8302 and 8400 are used.</param>
    /// <param name="arguments">More for <c>peer server</c>.</param>
    public static async Task<GoPartner> StartAsync(string host, params string[] arguments)
    {
        var program = Environment.GetEnvironmentVariable("PRAETOR_GO_PARTNER");
        Assert.SkipUnless(File.Exists(program), "PRAETOR_GO_PARTNER does not name the test partner");
        var process = Process.Start(
            new ProcessStartInfo(program, ["server", "-node", $"go-{host}", "-bind", host, .. arguments])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!; // Not null: no shell is used.
        process.OutputDataReceived += static (_, _) => { };
        process.ErrorDataReceived += static (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        var peer = new GoPartner(process, host);
        await TcpClusterTests.UntilAsync(() => peer.IsReady(), () => $"{host} does not respond");
        return peer;
    }

    /// <summary>What it says of itself.</summary>
    public JsonElement State() => JsonElement.Parse(Get("/state"));

    /// <summary>Its entries, as JSON.</summary>
    public string Entries(ulong from) => Get($"/entries?from={from}");

    public async Task RestoreAsync(byte[] snapshot)
    {
        using var response = await _http.PostAsync("/restore", new ByteArrayContent(snapshot));
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    public async Task PostAsync(string path, string body = "")
    {
        using var response = await _http.PostAsync(path, new StringContent(body));
        Assert.True(response.IsSuccessStatusCode, $"{path}: {await response.Content.ReadAsStringAsync()}");
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _http.Dispose();
    }

    private string Get(string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        using var response = _http.Send(request);
        using var reader = new StreamReader(response.Content.ReadAsStream());
        return reader.ReadToEnd();
    }

    private bool IsReady()
    {
        try
        {
            return Get("/state").Length > 0;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
