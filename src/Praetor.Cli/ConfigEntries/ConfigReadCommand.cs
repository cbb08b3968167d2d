using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;

namespace Praetor.Cli.ConfigEntries;

/// <summary>Shows a config entry as JSON: <c>config read</c>.</summary>
internal sealed class ConfigReadCommand : ApiCommand
{
    private readonly GoFlag<string> _kind;
    private readonly GoFlag<string> _name;

    public ConfigReadCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _kind = Flags.AddString("kind", "", "The kind of config entry, such as service-defaults.");
        _name = Flags.AddString("name", "", "The name of the config entry.");
    }

    protected override string Usage => "praetor config read [options] -kind KIND -name NAME";

    protected override string Description =>
        """
            Shows a config entry as JSON.

                $ praetor config read -kind service-defaults -name web
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_kind.Value.Length == 0 || _name.Value.Length == 0)
        {
            var missing = _kind.Value.Length == 0 ? "kind" : "name";
            return Task.FromResult(Fail(context, $"Must specify the -{missing} parameter"));
        }

        return RequestAsync(
            context,
            $"Error reading config entry {_kind.Value}/{_name.Value}",
            async client =>
            {
                var json = await client.ConfigEntries.GetAsync(_kind.Value, _name.Value, Reading, cancellationToken);
                context.Output.WriteLine(Show(json));
                return ExitCodes.Success;
            }
        );
    }

    /// <summary>Indented, and without the hash, which Consul's command does not show either.</summary>
    private static string Show(byte[] json)
    {
        using var entry = JsonDocument.Parse(json, GoJson.Stored);
        if (entry.RootElement.ValueKind != JsonValueKind.Object)
        {
            // For example, the name "." leads to the list of entries.
            throw new CommandException("Error reading config entry: -kind and -name do not name one config entry");
        }

        using var text = new MemoryStream();
        using (var writer = new Utf8JsonWriter(text, GoJson.Pretty))
        {
            writer.WriteStartObject();
            foreach (var member in entry.RootElement.EnumerateObject().Where(static member => IsShown(member)))
            {
                member.WriteTo(writer);
            }

            writer.WriteEndObject();
        }

        return System.Text.Encoding.UTF8.GetString(text.ToArray());
    }

    private static bool IsShown(JsonProperty member) =>
        member.Name != "Hash" && !(member.Name == "Protocol" && member.Value.ValueEquals(""));
}
