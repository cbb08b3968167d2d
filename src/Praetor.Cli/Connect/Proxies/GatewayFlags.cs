using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.RestClient;
using Praetor.Sockets;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>
/// The flags with which a gateway registers itself with the agent before it starts. They do not depend on the kind of
/// proxy.
/// </summary>
public sealed class GatewayFlags(GoFlagSet flags)
{
    private const int DefaultPort = 8443;

    private readonly GoFlag<bool> _registers = flags.AddBool(
        "register",
        false,
        "Registers the gateway with the agent before starting the gateway."
    );
    private readonly GoFlag<string> _lan = flags.AddString(
        "address",
        "",
        "The `address` and port of the gateway inside its datacenter. The value can be a go-sockaddr "
            + "template. The default is the agent's address with port 8443."
    );
    private readonly GoFlag<string> _wan = flags.AddString(
        "wan-address",
        "",
        "The `address` and port at which other datacenters reach the gateway."
    );
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _binds = flags.AddMap(
        "bind-address",
        "Listens on `name=address:port` instead of on the advertised addresses. May be repeated."
    );
    private readonly GoFlag<bool> _exposesServers = flags.AddBool(
        "expose-servers",
        false,
        "Lets other datacenters reach this datacenter's servers through this mesh gateway, for WAN federation."
    );
    private readonly GoFlag<string> _deregisterAfter = flags.AddString(
        "deregister-after-critical",
        "6h",
        "The agent removes the gateway when its check has failed for this long."
    );

    /// <summary>
    /// The value of <c>-register</c>, which <c>connect proxy</c> also takes with <c>-service</c> alone.
    /// </summary>
    public bool Registers => _registers.Value;

    /// <summary>Where the gateway listens; the host is empty for the agent's address.</summary>
    /// <exception cref="CommandException">The flag is not a valid address.</exception>
    public HostAndPort LanAddress(CommandContext context) =>
        _lan.Value.Length > 0 ? ParseAddress(context, _lan.Value, "-address") : new("", DefaultPort);

    /// <summary>Registers the gateway if the flags ask for that, and returns its ID; otherwise null.</summary>
    /// <exception cref="CommandException">
    /// The flags conflict with the selected proxy, or the agent rejects the registration.
    /// </exception>
    public async Task<string?> RegisterAsync(
        CommandContext context,
        ApiClient client,
        ProxyChoice choice,
        CancellationToken cancellationToken
    )
    {
        if (Validate(choice) is { } fault)
        {
            throw new CommandException(fault);
        }

        if (!_registers.Value)
        {
            return null;
        }

        var name = choice.GatewayName.Length > 0 ? choice.GatewayName : choice.GatewayKind;
        var id = choice.Id.Length > 0 ? choice.Id : name;
        var failure = $"Error registering service {GoQuote.Quote(name)}";
        var lan = LanAddress(context);
        var definition = BuildDefinition(context, choice.GatewayKind, lan);
        if (
            lan.Host.Length == 0
            && definition["Check"] is { } check
            && await client.Agent.IsIPv6NodeAsync(cancellationToken).OrFailAsync(failure) == true
        )
        {
            // Other proxies reach the gateway at the node's address, so the check uses that address family.
            check["TCP"] = lan.Or(HostAndPort.IPv6Loopback).ToString();
        }

        (definition["ID"], definition["Name"]) = (id, name);
        await client
            .Agent.RegisterServiceAsync(Encoding.UTF8.GetBytes(definition.ToJsonString()), cancellationToken)
            .OrFailAsync(failure);
        return id;
    }

    private string? Validate(ProxyChoice choice)
    {
        if (_registers.Value && choice.GatewayKind.Length == 0)
        {
            return "Auto-Registration can only be used for gateways";
        }

        if (_registers.Value && choice.Node.Length > 0)
        {
            return "-register cannot be used with -node-name";
        }

        if (_exposesServers.Value && !(_registers.Value && choice.GatewayKind == ServiceKinds.MeshGateway))
        {
            return "-expose-servers requires -gateway=mesh and -register";
        }

        return null;
    }

    private JsonObject BuildDefinition(CommandContext context, string kind, HostAndPort lan)
    {
        var wan = _wan.Value.Length > 0 ? ParseAddress(context, _wan.Value, "-wan-address") : null;
        (string Tag, HostAndPort? Address)[] tagged = [("lan", lan), ("wan", wan)];
        return new JsonObject
        {
            ["Kind"] = kind,
            ["Address"] = lan.Host,
            ["Port"] = lan.Port,
            ["TaggedAddresses"] = BuildAddressMap(tagged.Where(static it => it.Address is { Host.Length: > 0 })),
            ["Meta"] = _exposesServers.Value ? new JsonObject { ["consul-wan-federation"] = "1" } : null,
            ["Proxy"] = new JsonObject { ["Config"] = BuildBinding(context, lan, wan) },
            // An API gateway listens only on the ports in its config entry.
            ["Check"] =
                kind == ServiceKinds.ApiGateway
                    ? null
                    : new JsonObject
                    {
                        ["Name"] = $"{kind} listening",
                        ["TCP"] = lan.Or(HostAndPort.Loopback).ToString(),
                        ["Interval"] = "10s",
                        ["DeregisterCriticalServiceAfter"] = _deregisterAfter.Value,
                    },
        };
    }

    /// <summary>The keys that make the gateway listen elsewhere than on its LAN address; null for none.</summary>
    private JsonObject? BuildBinding(CommandContext context, HostAndPort lan, HostAndPort? wan)
    {
        const string NoDefault = "envoy_gateway_no_default_bind";
        if (_binds.Value.Count > 0)
        {
            var binds = _binds.Value.Select(it =>
                (it.Key, (HostAndPort?)ParseAddress(context, it.Value, "-bind-address"))
            );
            return new JsonObject { [NoDefault] = true, ["envoy_gateway_bind_addresses"] = BuildAddressMap(binds) };
        }

        if (lan.Host.Length > 0 && !CanBind(lan))
        {
            throw new CommandException(
                $"The LAN address {GoQuote.Quote(lan.Host)} will not be bindable. Either set a bindable address or override the bind addresses with -bind-address"
            );
        }

        return wan is not null && wan != lan && CanBind(lan) && CanBind(wan)
            ? new JsonObject { [NoDefault] = true, ["envoy_gateway_bind_tagged_addresses"] = true }
            : null;
    }

    private static bool CanBind(HostAndPort address)
    {
        if (!IPText.TryParseHost(address.Host, out var ip))
        {
            return false;
        }

        try
        {
            ListenSockets.Bind(new IPEndPoint(ip, 0), SocketType.Dgram).Dispose();
            return true;
        }
        catch (SocketException)
        {
            // No interface of this host has the address.
            return false;
        }
    }

    private static HostAndPort ParseAddress(CommandContext context, string text, string flag)
    {
        try
        {
            return HostAndPort.Require(context.ExpandAddress(text), flag);
        }
        catch (FormatException wrong)
        {
            throw new CommandException($"Invalid {flag}: {wrong.Message}");
        }
    }

    private static JsonObject BuildAddressMap(IEnumerable<(string Name, HostAndPort? Address)> addresses) =>
        new(
            addresses.Select(static it =>
                KeyValuePair.Create<string, JsonNode?>(
                    it.Name,
                    new JsonObject { ["Address"] = it.Address?.Host, ["Port"] = it.Address?.Port }
                )
            )
        );
}
