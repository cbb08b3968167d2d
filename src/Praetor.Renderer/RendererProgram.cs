using System.Text;
using Praetor.Foundation.Flags;
using Praetor.Model;
using Praetor.Platform.Processes;
using Praetor.Processes.Self;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Running;
using Praetor.Renderer.Settings;
using Praetor.RestClient;

namespace Praetor.Renderer;

/// <summary>
/// The command <c>template</c>, which replaces consul-template: reads the settings, runs a render loop, and handles
/// signals.
/// </summary>
/// <param name="standardOutput">Not buffered: commands share it.</param>
/// <param name="standardError">Gets the log; not buffered either.</param>
/// <param name="time">The clock of all waits.</param>
public sealed class RendererProgram(Stream standardOutput, Stream standardError, TimeProvider time)
{
    private const string ReplacedVersion = "0.41.1";

    // Outlives a reload, so that scripts always find it.
    private (string Path, ProcessIdFile? File) _processId = ("", null);

    /// <summary>The help text, with a line end.</summary>
    public static string Help =>
        "Usage: praetor template [options]\n\n"
        + "  Renders templates with data from Consul, Vault and Nomad, keeps the files up\n"
        + "  to date, and runs commands when they change. It replaces consul-template,\n"
        + "  and also runs through a link of that name.\n\n"
        + GoFlagUsage.Describe("Command Options", new RendererFlags().All)
        + "Examples\n\n"
        + "      $ praetor template -template \"nginx.tpl:nginx.conf:nginx -s reload\"\n";

    /// <summary>The names of its flags, without dashes.</summary>
    public static IEnumerable<string> FlagNames => new RendererFlags().All.Select(static flag => flag.Name);

    /// <summary>Runs until it is done, fails, or gets its kill signal. Gives the exit code.</summary>
    /// <param name="arguments">What follows the command's name.</param>
    /// <param name="cancellationToken">Stops the program like the kill signal, but with an exception.</param>
    public async Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        using var log = new RendererLog(standardError, time);
        try
        {
            var flags = new RendererFlags();
            flags.Parse(arguments);
            if (flags.ShowsVersion)
            {
                Write(standardOutput, $"consul-template v{ReplacedVersion} (Praetor {Release.Version})");
                return 0;
            }

            return flags.IsCheck
                ? TemplateCheck.Run(SetUp(flags, log), log, cancellationToken)
                : await RenderAsync(flags, log, cancellationToken);
        }
        catch (Exception failure) when (failure is RendererException or ApiException)
        {
            log.LogFailed(failure.Message);
            return (int)((failure as RendererException)?.Code ?? ExitCode.Failed);
        }
        finally
        {
            _processId.File?.Dispose();
        }
    }

    private RenderSetup SetUp(RendererFlags flags, RendererLog log)
    {
        var values = SettingSources.Read(flags, Environment.GetEnvironmentVariable, log.LogVariableIgnored);
        log.Configure(values, writesFile: !flags.IsDry);
        return new RenderSetup(flags, values, standardOutput, time, log);
    }

    private async Task<int> RenderAsync(RendererFlags flags, RendererLog log, CancellationToken cancellationToken)
    {
        using var signals = new SignalInbox();
        OpenFileLimit.Raise();
        Servers? before = null;
        while (true)
        {
            var setup = SetUp(flags, log);
            using var servers = new Servers(setup.Values, setup.Consul, time, before);
            before = servers;
            // A preview often uses the configuration of a running process, whose PID file must stay.
            KeepProcessId(flags.IsDry ? "" : setup.Values.Text("pid_file"));
            if (
                await SuperviseAsync(new RenderLoop(setup, servers, log), setup.Values, signals, cancellationToken) is
                { } code
            )
            {
                return code;
            }
        }
    }

    /// <summary>Runs a loop until it ends, or a signal ends it. Gives the exit code, or null for a reload.</summary>
    private async Task<int?> SuperviseAsync(
        RenderLoop loop,
        SettingValues values,
        SignalInbox signals,
        CancellationToken cancellationToken
    )
    {
        var (kill, reload) = (values.Get<int>("kill_signal"), values.Get<int>("reload_signal"));
        signals.Catch(kill);
        signals.Catch(reload);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = loop.RunAsync(stopping.Token);
        while (
            await Task.WhenAny(running, signals.Received.WaitToReadAsync(CancellationToken.None).AsTask()) != running
        )
        {
            var signal = await signals.Received.ReadAsync(CancellationToken.None);
            if (signal != kill && signal != reload)
            {
                loop.Forward(signal);
                continue;
            }

            RendererLog.Attempt(() =>
                Write(standardError, signal == reload ? "Reloading configuration..." : "Cleaning up...")
            );
            stopping.Cancel();
            try
            {
                return await running;
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                return signal == reload ? null : (int)ExitCode.Interrupted;
            }
        }

        return await running;
    }

    private void KeepProcessId(string path)
    {
        try
        {
            if (path != _processId.Path)
            {
                _processId.File?.Dispose();
                _processId = (path, path.Length > 0 ? new ProcessIdFile(path) : null);
            }
        }
        catch (IOException failure)
        {
            throw new RendererException(failure.Message);
        }
    }

    private static void Write(Stream stream, string line) => stream.Write(Encoding.UTF8.GetBytes(line + "\n"));
}
