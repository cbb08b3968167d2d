using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Processes;

namespace Praetor.Probes.OSServices;

/// <summary>The operating system's service manager, which reports whether a service is running.</summary>
internal abstract class InitSystem
{
    // https://www.freedesktop.org/software/systemd/man/latest/sd_booted.html
    private const string SystemdDirectory = "/run/systemd/system";
    private const string ScriptDirectory = "/etc/init.d";

    /// <summary>Detects this host's init system. Returns null if none is recognized.</summary>
    /// <param name="root">The root directory without its trailing slash. Only tests set it.</param>
    public static InitSystem? Detect(string root = "")
    {
        if (Directory.Exists(root + SystemdDirectory))
        {
            return new Systemd("systemctl");
        }

        // Containers often have the scripts, but not the process that runs them. The mount option hidepid
        // hides that process.
        if (Directory.Exists(root + ScriptDirectory) && KernelFile.Text(root + "/proc/1/comm") == "init")
        {
            return new InitScripts(ScriptDirectory);
        }

        return null;
    }

    /// <summary>The command that tells the state of a service.</summary>
    public abstract IReadOnlyList<string> StatusCommand(string service);

    /// <summary>Converts the status command's exit code and output to a check result.</summary>
    public abstract ProbeResult ToResult(string service, int exitCode, string output);

    public static ProbeResult Running(string service) =>
        new(HealthStatus.Passing, $"Service {GoQuote.Quote(service)} is healthy");

    public static ProbeResult NotRunning(string status, string service, string state) =>
        new(status, $"Service {GoQuote.Quote(service)} is {state}");
}
