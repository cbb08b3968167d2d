using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Files;
using Praetor.Http.WebUi;
using Praetor.Platform.Files;
using Praetor.Platform.Ids;
using Praetor.Platform.Network;

namespace Praetor.Composition;

/// <summary>
/// Sets up the web UI that an agent serves. The files come either from <c>ui/dist</c>, which is embedded in the
/// executable, or from a configured directory.
/// </summary>
internal static class WebUiSetup
{
    private const string ResourcePrefix = "web-ui/";

    public static WebUiFiles Create(LocalAgent agent, ILoggerFactory loggers)
    {
        var ui = agent.Config.Ui;
        var isEmbedded = ui.Directory.Length == 0;
        return new WebUiFiles(
            ui.ContentPath.Trim('/') is { Length: > 0 } inner ? $"/{inner}/" : "/",
            new WebUiSources
            {
                Config = () => agent.Config,
                IsEmbedded = isEmbedded,
                ReadFile = isEmbedded ? ReadResourceAsync : new ServedDirectory(ui.Directory).ReadAsync,
                ReadScript = HostFile.ReadAllTextAsync,
                QueryMetricsBackend = MetricsBackend.GetAsync,
                Entropy = new SystemEntropy(),
                Logger = loggers.CreateLogger<WebUiFiles>(),
            }
        );
    }

    private static async ValueTask<byte[]?> ReadResourceAsync(string name, CancellationToken cancellationToken)
    {
        // The name comes from a request, so only an exact match counts.
        var assembly = typeof(WebUiSetup).Assembly;
        if (!assembly.GetManifestResourceNames().Contains(ResourcePrefix + name))
        {
            return null;
        }

        await using var resource = assembly.GetManifestResourceStream(ResourcePrefix + name)!; // The resource exists.
        var bytes = new byte[resource.Length];
        await resource.ReadExactlyAsync(bytes, cancellationToken);
        return bytes;
    }
}
