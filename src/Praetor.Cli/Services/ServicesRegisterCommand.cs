using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.Model.Json;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>Registers services with an agent, from flags or from files: <c>services register</c>.</summary>
internal sealed class ServicesRegisterCommand : ApiCommand
{
    private readonly GoFlag<string> _id;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _kind;
    private readonly GoFlag<string> _address;
    private readonly GoFlag<long> _port;
    private readonly GoFlag<string> _socket;
    private readonly GoFlag<IReadOnlyList<string>> _tags;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _taggedAddresses;

    public ServicesRegisterCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _id = Flags.AddString("id", "", "The ID of the instance. The default is the service name.");
        _name = Flags.AddString("name", "", "The name of the service.");
        _kind = Flags.AddString(
            "kind",
            "",
            "The kind of proxy or gateway, such as mesh-gateway. Omit it for an ordinary service."
        );
        _address = Flags.AddString("address", "", "The address of the instance. The default is the agent's address.");
        _port = Flags.AddInteger("port", 0, "The port of the instance.");
        _socket = Flags.AddString("socket", "", "The path of the instance's Unix socket.");
        _tags = Flags.AddList("tag", "A tag of the instance. May be repeated.");
        _meta = Flags.AddMap("meta", "Metadata of the instance, as `key=value`. May be repeated.");
        _taggedAddresses = Flags.AddMap(
            "tagged-address",
            "An additional address, as `name=address:port`. May be repeated."
        );
    }

    protected override string Usage => "praetor services register [options] [FILE...]";

    protected override string Description =>
        """
            Registers services with the agent. Define a service with flags, or pass files
            in the format of the agent's configuration. To add health checks, use a file.
            A service stays registered until you deregister it or delete the agent's data
            directory.

                $ praetor services register -name=web -port=8080
                $ praetor services register web.json
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count == 0 && _name.Value.Length == 0)
        {
            const string Missing = "Service registration requires at least one argument or flags.";
            return Task.FromResult(Fail(context, Missing));
        }

        if (arguments.Count > 0 && OwnFlags.FirstOrDefault(static flag => flag.IsSet) is { } unused)
        {
            return Task.FromResult(
                Fail(context, $"Service registration requires arguments or -{unused.Name}, not both.")
            );
        }

        var definitions = new List<NamedDefinition>();
        if (arguments.Count == 0)
        {
            definitions.Add(new NamedDefinition(_name.Value, _id.Value, FromFlags()));
        }

        foreach (var path in arguments)
        {
            if (ServiceDefinitionFile.Read(context, path, registers: true, definitions) is { } error)
            {
                return Task.FromResult(Fail(context, $"Error: {error}"));
            }
        }

        if (definitions.Count == 0)
        {
            context.Error.WriteLine("Warning: Nothing was registered, because no file has a \"service\" block.");
        }

        return RequestAsync(
            context,
            "Error registering service",
            client => RegisterAsync(context, client, definitions, cancellationToken)
        );
    }

    private static async Task<int> RegisterAsync(
        CommandContext context,
        ApiClient client,
        List<NamedDefinition> definitions,
        CancellationToken cancellationToken
    )
    {
        foreach (var definition in definitions)
        {
            try
            {
                await client.Agent.RegisterServiceAsync(definition.Json, cancellationToken);
            }
            catch (ApiException failure)
            {
                var advice =
                    failure.Status == HttpStatusCode.BadRequest && definition.Path is { } path
                        ? $". Correct the service in {path}"
                        : "";
                return Fail(context, $"Error registering service \"{definition.Name}\": {failure.Message}{advice}");
            }

            context.Output.WriteLine($"Registered service: {definition.Name}");
        }

        return ExitCodes.Success;
    }

    private byte[] FromFlags()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, GoJson.Compact))
        {
            writer.WriteStartObject();
            WriteText(writer, "Kind", _kind.Value);
            WriteText(writer, "ID", _id.Value);
            WriteText(writer, "Name", _name.Value);
            WriteText(writer, "Address", _address.Value);
            WriteText(writer, "SocketPath", _socket.Value);
            writer.WriteNumber("Port", _port.Value);
            writer.WriteStartArray("Tags");
            foreach (var tag in _tags.Value)
            {
                writer.WriteStringValue(tag);
            }

            writer.WriteEndArray();
            writer.WriteStartObject("Meta");
            foreach (var (name, value) in _meta.Value)
            {
                writer.WriteString(name, value);
            }

            writer.WriteEndObject();
            WriteTaggedAddresses(writer);
            writer.WriteEndObject();
        }

        return buffer.WrittenSpan.ToArray();
    }

    private void WriteTaggedAddresses(Utf8JsonWriter writer)
    {
        writer.WriteStartObject("TaggedAddresses");
        foreach (var (name, text) in _taggedAddresses.Value)
        {
            var (address, port) = Split(text);
            writer.WriteStartObject(name);
            writer.WriteString("Address", address);
            writer.WriteNumber("Port", port);
            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }

    /// <summary>
    /// Splits off the port after the last colon. The port is 0 if there is none, as in a bare IPv6 address.
    /// </summary>
    private static (string Address, int Port) Split(string text) =>
        HostPort.SplitUnlessIPv6(text) is var (host, digits)
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            ? (host, port)
            : (text, 0);

    private static void WriteText(Utf8JsonWriter writer, string name, string value)
    {
        if (value.Length > 0)
        {
            writer.WriteString(name, value);
        }
    }
}
