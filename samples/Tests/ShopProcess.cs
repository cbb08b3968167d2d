using System.Diagnostics;
using Praetor.EndToEnd.Processes;

namespace Shop.Tests;

internal sealed class ShopProcess : IDisposable
{
    private readonly HttpClient _http = new() { BaseAddress = new($"http://127.0.0.1:{Ports.Free()}") };
    private readonly Process _process;

    public ShopProcess(string project, Uri agent) =>
        _process = Process.Start(
            "dotnet",
            [
                Path.Combine(AppContext.BaseDirectory, $"../../{project}/debug/{project}.dll"),
                $"--urls={_http.BaseAddress}",
                $"--Praetor:Address={agent}",
                $"--Praetor:Token={AgentProcess.RootToken}",
                "--Logging:LogLevel:Default=None",
                "--hostBuilder:reloadConfigOnChange=false",
            ]
        );

    public int Id => _process.Id;

    public Task<string> GetAsync() => _http.GetStringAsync("/");

    public async Task TerminateAsync()
    {
        using var kill = Process.Start("sh", ["-c", $"kill {Id}"]);
        await _process.WaitForExitAsync().WaitAsync(Eventually.Limit);
        Assert.Equal(0, _process.ExitCode);
    }

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
        _http.Dispose();
    }
}
