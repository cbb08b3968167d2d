using System.Diagnostics;
using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests;

/// <summary>
/// A development agent as a process: the program in <c>PRAETOR_BINARY</c>, which may be Consul, or else the server
/// beside the tests.
/// </summary>
public sealed class AgentProcess : IAsyncLifetime
{
    public const string RootToken = "6d1c0f3e-5a52-4b7e-9c55-0d6f3a1b2c4d";

    private static readonly string? Binary = Environment.GetEnvironmentVariable("PRAETOR_BINARY");

    private Process? _process;

    public static bool IsConsul => Path.GetFileName(Binary) == "consul";

    public Uri Address { get; } = new($"http://127.0.0.1:{Ports.Free()}");

    public string Configuration { get; set; } = "";

    public string? WorkingDirectory { get; init; }

    public string Mode { get; init; } = "-dev";

    public int? ProcessId => _process?.Id;

    public PraetorClient Client => field ??= new(new() { Addresses = { Address }, Token = RootToken });

    public async ValueTask InitializeAsync()
    {
        var configuration = $$"""
            disable_update_check = true
            session_ttl_min = "1s"
            primary_datacenter = "dc1"
            ports { http = {{Address.Port}}, server = {{Ports.Free()}}, serf_lan = {{Ports.Free()}}
                    serf_wan = -1, dns = -1, grpc = -1 {{(IsConsul ? "" : ", grpc_tls = -1")}} }
            acl { enabled = true, default_policy = "deny", tokens { master = "{{RootToken}}", agent = "{{RootToken}}" } }
            """;
        var process = _process = Run("agent", Mode, "-hcl", configuration, "-hcl", Configuration);
        process.BeginOutputReadLine();
        await Eventually.TrueAsync(async () =>
            process.HasExited || (await Client.Health.ListChecksAsync()).Value.Count > 0
        );
        if (process.HasExited)
        {
            throw new InvalidOperationException($"The agent exited with code {process.ExitCode}; see standard error.");
        }
    }

    public Process Run(params string[] arguments)
    {
        string[] server = Binary is null ? [Path.Combine(AppContext.BaseDirectory, "praetor-runtime/praetor.dll")] : [];
        var process = new Process
        {
            StartInfo = new(Binary ?? "dotnet", [.. server, .. arguments])
            {
                WorkingDirectory = WorkingDirectory,
                RedirectStandardOutput = true,
                Environment = { ["CONSUL_HTTP_ADDR"] = Address.Authority, ["CONSUL_HTTP_TOKEN"] = RootToken },
            },
        };
        process.Start();
        return process;
    }

    public async Task TerminateAsync()
    {
        using var signal = Process.Start("sh", ["-c", $"kill {ProcessId}"]);
        await Eventually.TrueAsync(() => _process is { HasExited: true });
        await KillAsync();
    }

    public async Task KillAsync()
    {
        using var process = Interlocked.Exchange(ref _process, null);
        process?.Kill();
        await (process?.WaitForExitAsync() ?? Task.CompletedTask);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await KillAsync();
    }
}
