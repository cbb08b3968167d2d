using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>The flags that say which traffic is redirected, and where to.</summary>
internal sealed partial class RedirectionFlags(GoFlagSet flags)
{
    private const int DefaultOutboundPort = 15001;
    private const string AddressPattern = @"[0-9]{1,3}(\.[0-9]{1,3}){3}";

    // The name of a user, a host or a service. The firewall's program looks the name up.
    private const string NamePattern = "[A-Za-z_][A-Za-z0-9_.-]*";

    private readonly GoFlag<string> _user = flags.AddString(
        "proxy-uid",
        "",
        "The user ID of the proxy's process. Required."
    );
    private readonly GoFlag<long> _inbound = flags.AddInteger(
        "proxy-inbound-port",
        0,
        "The port of the proxy's public listener."
    );
    private readonly GoFlag<long> _outbound = flags.AddInteger(
        "proxy-outbound-port",
        DefaultOutboundPort,
        "The port of the proxy's outbound listener."
    );
    private readonly GoFlag<IReadOnlyList<string>> _inboundPorts = flags.AddList(
        "exclude-inbound-port",
        "Inbound traffic to this `port` bypasses the proxy. Write a number, first:last, or a name from "
            + "/etc/services. May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>> _outboundPorts = flags.AddList(
        "exclude-outbound-port",
        "Outbound traffic to this `port` bypasses the proxy. Write a number, first:last, or a name from "
            + "/etc/services. May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>> _networks = flags.AddList(
        "exclude-outbound-cidr",
        "Outbound traffic to this `network` or host name bypasses the proxy. An IPv6 network needs an IPv6 node. "
            + "May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>> _users = flags.AddList(
        "exclude-uid",
        "Outbound traffic of this `user` bypasses the proxy. May be repeated."
    );
    private readonly GoFlag<string> _dnsAddress = flags.AddString(
        "consul-dns-ip",
        "",
        "Sends DNS queries of the same address family to this address. An IPv6 address needs an IPv6 node."
    );
    private readonly GoFlag<long> _dnsPort = flags.AddInteger(
        "consul-dns-port",
        0,
        "Redirects only the DNS queries that are addressed to -consul-dns-ip (by default the loopback address), "
            + "and sends them to this port."
    );
    private readonly GoFlag<bool> _rejectsIPv6 = flags.AddBool(
        "reject-inbound-ipv6",
        true,
        "Rejects inbound TCP connections over IPv6, which would bypass the proxy. The proxy's public listener and "
            + "excluded inbound ports stay open. The default is true. The flag has no effect on an IPv6 node."
    );

    /// <summary>Builds the plan from the flags alone.</summary>
    /// <param name="hasProxy">Whether a registration will give the two ports.</param>
    /// <exception cref="CommandException">A flag is missing or has a wrong value.</exception>
    public RedirectionPlan BuildPlan(bool hasProxy)
    {
        if (Validate(hasProxy) is { } fault)
        {
            throw new CommandException(fault);
        }

        return new RedirectionPlan
        {
            InboundPort = ReadPort(_inbound),
            OutboundPort = ReadPort(_outbound) is > 0 and var port ? port : DefaultOutboundPort,
            ExcludedUsers = [Checked(_user, _user.Value, User()), .. Checked(_users, User())],
            ExcludedInboundPorts = ReadPorts(_inboundPorts),
            ExcludedOutboundPorts = ReadPorts(_outboundPorts),
            ExcludedNetworks =
            [
                .. _networks
                    .Value.SelectMany(static it => it.Split(',', StringSplitOptions.TrimEntries))
                    .Select(it => ReadIPv6Network(it) ?? Checked(_networks, NormalizeNetwork(it), Network())),
            ],
            AgentDnsAddress =
                _dnsAddress.Value.Length > 0
                    ? ReadIPv6Address(_dnsAddress.Value) ?? Checked(_dnsAddress, _dnsAddress.Value, Address())
                    : null,
            AgentDnsPort = ReadPort(_dnsPort),
            IPv6 = _rejectsIPv6.Value ? IPv6Handling.RejectInbound : IPv6Handling.Ignore,
        };
    }

    private string? Validate(bool hasProxy)
    {
        if (_user.Value.Length == 0)
        {
            return "-proxy-uid is required";
        }

        if (!hasProxy && _inbound.Value == 0)
        {
            return "either -proxy-id or -proxy-inbound-port are required";
        }

        if (hasProxy && (_inbound.Value != 0 || _outbound.Value != DefaultOutboundPort))
        {
            return "-proxy-inbound-port or -proxy-outbound-port cannot be provided together with -proxy-id";
        }

        return null;
    }

    private static int ReadPort(GoFlag<long> flag) =>
        flag.Value is >= 0 and <= ushort.MaxValue
            ? (int)flag.Value
            : throw Invalid(flag, flag.Value.ToString(CultureInfo.InvariantCulture));

    /// <summary>Completes the open ranges of iptables, such as <c>1024:</c>, which nftables does not accept.</summary>
    private static List<string> ReadPorts(GoFlag<IReadOnlyList<string>> flag) =>
        [
            .. flag
                .Value.Select(static it =>
                    it switch
                    {
                        [':', _, ..] => $"0{it}",
                        [_, .., ':'] => $"{it}{ushort.MaxValue}",
                        _ => it,
                    }
                )
                .Select(it => Checked(flag, it, Ports())),
        ];

    /// <summary>Returns the canonical text of an IPv6 CIDR range or address, or null for any other text.</summary>
    private static string? ReadIPv6Network(string text) =>
        IPText.TryParseNetwork(text, out var network) && IsIPv6(network.BaseAddress)
            ? network.ToString()
            : ReadIPv6Address(text);

    private static string? ReadIPv6Address(string text) =>
        IPText.TryParse(text, out var address) && IsIPv6(address) ? address.ToString() : null;

    /// <summary>The kernel sends IPv4 packets to an IPv4-mapped address, so an IPv6 rule for it would never match.</summary>
    private static bool IsIPv6(IPAddress address) => !address.Unmap().IsIPv4();

    /// <summary>
    /// Rewrites <c>10/8</c> and <c>10.0.0.0/255.0.0.0</c>, which only iptables understands, as <c>10.0.0.0/8</c>.
    /// </summary>
    private static string NormalizeNetwork(string network)
    {
        if (network.Split('/') is not [[>= '0' and <= '9', ..] address, var length])
        {
            return network;
        }

        while (address.AsSpan().Count('.') < 3)
        {
            address += ".0";
        }

        if (Address().IsMatch(length) && IPText.TryParseHost(length, out var mask))
        {
            var bits = BinaryPrimitives.ReadUInt32BigEndian(mask.GetAddressBytes());
            var hasGaps = uint.LeadingZeroCount(~bits) != uint.PopCount(bits);
            return hasGaps ? network : $"{address}/{uint.PopCount(bits)}";
        }

        return $"{address}/{length}";
    }

    private static List<string> Checked(GoFlag<IReadOnlyList<string>> flag, Regex form) =>
        [.. flag.Value.Select(value => Checked(flag, value, form))];

    /// <summary>
    /// Prevents injection into a script that root runs. The firewall's program checks the numeric ranges.
    /// </summary>
    private static string Checked(GoFlag flag, string value, Regex form) =>
        form.IsMatch(value) ? value : throw Invalid(flag, value);

    private static CommandException Invalid(GoFlag flag, string value) =>
        new($"invalid value {GoQuote.Quote(value)} for flag -{flag.Name}");

    [GeneratedRegex(@"\A([0-9]+(-[0-9]+)?|" + NamePattern + @")\z")]
    private static partial Regex User();

    [GeneratedRegex(@"\A([0-9]+(:[0-9]+)?|" + NamePattern + @")\z")]
    private static partial Regex Ports();

    [GeneratedRegex(@"\A(" + AddressPattern + "(/[0-9]{1,2})?|" + NamePattern + @")\z")]
    private static partial Regex Network();

    [GeneratedRegex(@"\A" + AddressPattern + @"\z")]
    private static partial Regex Address();
}
