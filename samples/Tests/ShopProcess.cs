using System.Diagnostics;
using Praetor.EndToEnd.Processes;

namespace Shop.Tests;

internal sealed class ShopProcess : IDisposable
{
    private readonly HttpClient _http = new() { BaseAddress = new($"http://127.0.0.1:{Ports.Free()}") };
    private readonly Process _process;

    public ShopProcess(string project, Uri agent, string? published = null)
        : this(project, $"{agent}", published) { }

    /// <param name="project">The name of a sample.</param>
    /// <param name="agents">The addresses of the agents, separated by commas.</param>
    /// <param name="published">A directory in <c>artifacts/samples/published</c>, or null.</param>
    public ShopProcess(string project, string agents, string? published = null)
    {
        var directory = Path.Combine(
            AppContext.BaseDirectory,
            published is null ? $"../../{project}/debug" : $"../../../published/{published}"
        );
        string[] arguments =
        [
            $"--urls={_http.BaseAddress}",
            $"--Praetor:Address={agents}",
            $"--Praetor:Token={AgentProcess.RootToken}",
            "--Logging:LogLevel:Default=None",
            "--hostBuilder:reloadConfigOnChange=false",
        ];
        _process = published is null
            ? Process.Start("dotnet", [Path.Combine(directory, $"{project}.dll"), .. arguments])
            : Process.Start(Path.Combine(directory, project), arguments);
    }

    public int Id => _process.Id;

    public Task<string> GetAsync() => _http.GetStringAsync("/");

    public void Kill() => _process.Kill();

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
