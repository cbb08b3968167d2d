using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model;
using Praetor.Model.Json;

namespace Praetor.Cli.Agents;

/// <summary>
/// Shows the version of Consul that this program is compatible with, and its own version: <c>version</c>.
/// </summary>
internal sealed class VersionCommand : Command
{
    private const int ProtocolDefault = 2;
    private const int ProtocolMin = 2;
    private const int ProtocolMax = 3;

    private readonly GoFlag<string> _format;

    public VersionCommand() => _format = Flags.AddString("format", "pretty", "Output format: pretty or json.");

    protected override string Usage => "praetor version [options]";

    protected override string Description =>
        """
            Shows the version.

                $ praetor version
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        switch (_format.Value)
        {
            // Only a terminal gets this form. Scripts read Consul's version from the first line, whatever the
            // executable is called.
            case "pretty" when context is { Name: "praetor", Output.IsTerminal: true }:
                context.Output.WriteLine(
                    $"Praetor v{Release.Version}, compatible with Consul v{Release.ConsulVersion}"
                );
                return Task.FromResult(ExitCodes.Success);
            case "pretty":
                context.Output.Write(Pretty());
                return Task.FromResult(ExitCodes.Success);
            case "json":
                context.Output.Write(Json());
                context.Output.Write("\n");
                return Task.FromResult(ExitCodes.Success);
            default:
                return Task.FromResult(Fail(context, $"Unknown format: {_format.Value}"));
        }
    }

    private static string Pretty() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Consul v{Release.ConsulVersion}
            Revision {Release.Revision}
            Build Date {Release.BuildDate}
            Protocol {ProtocolDefault} spoken by default, understands {ProtocolMin} to {ProtocolMax} (agent will automatically use protocol >{ProtocolDefault} when speaking to compatible agents)


            """
        );

    private static ReadOnlySpan<byte> Json()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, GoJson.Pretty with { IndentSize = 3 }))
        {
            writer.WriteStartObject();
            writer.WriteString("Version", Release.ConsulVersion);
            writer.WriteString("Revision", Release.Revision);
            writer.WriteString("Prerelease", "");
            writer.WriteString("BuildDate", Release.BuildDate);
            writer.WriteStartObject("RPC");
            writer.WriteNumber("Default", ProtocolDefault);
            writer.WriteNumber("Min", ProtocolMin);
            writer.WriteNumber("Max", ProtocolMax);
            writer.WriteEndObject();
            writer.WriteEndObject();
        }

        return buffer.WrittenSpan;
    }
}
