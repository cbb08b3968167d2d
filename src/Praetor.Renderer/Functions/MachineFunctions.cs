using System.Globalization;
using Praetor.Configuration.Build;
using Praetor.Platform.Network;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Library;

namespace Praetor.Renderer.Functions;

/// <summary>
/// The functions that read the host's environment, clock and network interfaces. Changes to these do not trigger a
/// pass.
/// </summary>
internal static class MachineFunctions
{
    private const string Rfc3339 = "2006-01-02T15:04:05Z07:00";

    /// <param name="variable">Gives an environment variable, or null.</param>
    public static FunctionSet AddTo(FunctionSet functions, Func<string, string?> variable, TimeProvider time) =>
        functions
            .Add("env", (string name) => variable(name) ?? "")
            .Add("envOrDefault", (string name, string fallback) => variable(name) ?? fallback)
            .Add(
                "mustEnv",
                (string name) =>
                    variable(name) is { Length: > 0 } value
                        ? value
                        : throw new TemplateException($"required environment variable {name} is empty")
            )
            .Add("timestamp", (string[] layouts) => Timestamp(time.GetUtcNow(), layouts))
            .Add(
                "sockaddr",
                static (CancellationToken token, string[] words) =>
                    new AddressTemplates(new MachineNetwork()) { Cancellation = token }.TryExpand(
                        $"{{{{ {string.Join(' ', words)} }}}}",
                        out var address,
                        out var error
                    )
                        ? address
                        : throw new TemplateException(error)
            );

    private static string Timestamp(DateTimeOffset now, string[] layouts) =>
        layouts switch
        {
            [] => TimeValues.Format(now, Rfc3339),
            ["unix"] => now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
            [var layout] => TimeValues.Format(now, layout),
            _ => throw new TemplateException(
                $"timestamp: wrong number of arguments, expected 0 or 1, but got {layouts.Length}"
            ),
        };
}
