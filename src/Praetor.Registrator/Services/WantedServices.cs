using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>
/// Computes the desired services of the running containers. docs/reference/registrator.md has the rules.
/// </summary>
internal sealed class WantedServices
{
    private const string SharedNetwork = "container:";

    private readonly KnownContainers _containers;
    private readonly ServiceOptions _options;
    private readonly Machine _machine;
    private readonly string _hostAddress;

    // The containers that use another container's network, by the ID of that container.
    private readonly ILookup<string?, Container> _borrowers;

    /// <param name="now">The time on the clock that <see cref="KnownContainers.Observe"/> uses.</param>
    public WantedServices(KnownContainers containers, ServiceOptions options, Machine machine, TimeSpan now)
    {
        (_containers, _options, _machine) = (containers, options, machine);
        _hostAddress = machine.AddressBeside(containers.Running);
        _borrowers = containers.Running.ToLookup(it => FindLender(it)?.Id);
        // If two containers have the same SERVICE_ID, the one that started last gets the service.
        foreach (var container in containers.Running.OrderByDescending(static it => it.StartedAt))
        {
            var isStopping = options.Deregistration == Deregistration.OnStop && container.StopsUntil > now;
            // Praetor's image exposes the ports of an agent, on which a registrator does not listen.
            if (!isStopping && !container.IsRegistrator)
            {
                Add(container);
            }
        }
    }

    public SortedDictionary<string, WantedService> ById { get; } = new(StringComparer.Ordinal);

    /// <summary>Lines for the log, which say why a port has no service or no address.</summary>
    public List<string> Notes { get; } = [];

    private void Add(Container container)
    {
        if (container.Ports.Count == 0)
        {
            Ignore(container, "no published ports");
        }

        var borrowed = container.Ports.Where(port => BelongsToAnother(container, port)).ToList();
        borrowed.ForEach(port =>
            Ignore(container, $"port {port.Number} belongs to its pod; set SERVICE_{port.Number}_NAME to register it")
        );
        var ports = container
            .Ports.Except(borrowed)
            .ToLookup(port => _options.IsInternal || port.IsDirect || port.HostPort is not null);
        foreach (var port in ports[false])
        {
            Ignore(container, $"port {port.Number} not published on host");
        }

        foreach (var port in ports[true])
        {
            var settings = new PortSettings(container, port.Number);
            if (settings["ignore"] is not null || (_options.IsExplicit && settings["name"] is null))
            {
                Ignore(container, $"service on port {port.Number}");
            }
            else if (BuildService(container, port, settings, ports[true].Skip(1).Any()) is not { } service)
            {
                Ignore(container, $"port {port.Number}: the container has no address");
            }
            else if (!IsRemovable(service.Id))
            {
                Ignore(container, $"port {port.Number}: a service with this ID could not be deregistered later");
            }
            else if (!ById.TryAdd(service.Id, service))
            {
                Ignore(container, $"port {port.Number}: another port has the service ID {service.Id}");
            }
        }
    }

    /// <summary>
    /// Podman reports a pod's published ports for each container in the pod. Such a port belongs to the containers that
    /// name a service for it, or else to those that expose it.
    /// </summary>
    private bool BelongsToAnother(Container container, ContainerPort port)
    {
        if (port.IsDirect || NamesService(container, port))
        {
            return false;
        }

        if (container.IsPodInfra || (SharesNetwork(container) && !port.IsExposed))
        {
            return true;
        }

        var network = FindLender(container) ?? container;
        return _borrowers[network.Id]
            .Append(network)
            .Any(other =>
                other.Ports.Any(it =>
                    it.Number == port.Number && it.IsUdp == port.IsUdp && !it.IsDirect && NamesService(other, it)
                )
            );
    }

    private static bool NamesService(Container container, ContainerPort port) =>
        new PortSettings(container, port.Number) is var settings
        && settings["name"] is not null
        && (
            settings.HasOwnName
            || port.IsExposed
            || !SharesNetwork(container)
            || !container.Ports.Any(static it => it.IsExposed)
        );

    private static bool SharesNetwork(Container container) =>
        container.NetworkMode.StartsWith(SharedNetwork, StringComparison.Ordinal);

    /// <summary>The container whose network this container uses. Null if there is none, or if it is unknown.</summary>
    private Container? FindLender(Container container) =>
        SharesNetwork(container) && container.NetworkMode[SharedNetwork.Length..] is var other
            ? _containers.Find(other) ?? _containers.Running.FirstOrDefault(it => it.Name == other)
            : null;

    /// <summary>
    /// Whether the ID is safe in the URL path of a deregistration. The agent redirects or rejects a path with control
    /// characters, empty segments or dot segments.
    /// </summary>
    private static bool IsRemovable(string id) =>
        !id.Any(char.IsControl) && !id.Split('/').Any(static segment => segment is "" or "." or "..");

    private void Ignore(Container container, string reason) => Notes.Add($"ignored: {container.ShortId} {reason}");

    private WantedService? BuildService(Container container, ContainerPort port, PortSettings settings, bool hasSeveral)
    {
        if (ChooseAddress(container, port, settings) is not { } address)
        {
            return null;
        }

        if (address.Length == 0)
        {
            Notes.Add(
                $"The host name {_machine.HostName} does not resolve to the address of the container host. "
                    + "Published ports are registered with the address of the agent's node. Use -ip to set another address."
            );
        }

        var endpoint = new Endpoint(address, _options.IsInternal ? port.Number : port.HostPort ?? port.Number);
        var target = address.Length > 0 ? endpoint : endpoint with { Address = _machine.NodeAddress };
        var check = ServiceCheck.Build(settings, container, port.Number, target);
        var name = settings["name"] ?? container.Image.Split('/')[^1].Split(':')[0];
        return new WantedService
        {
            Id = settings["id"] ?? $"{_machine.HostName}:{container.Name}:{port.Number}{(port.IsUdp ? ":udp" : "")}",
            Name = hasSeveral && !settings.HasOwnName ? $"{name}-{port.Number}" : name,
            Endpoint = endpoint,
            Tags =
            [
                .. PortSettings.ParseTags(settings["tags"]),
                .. PortSettings.ParseTags(container.Tags),
                .. PortSettings.ParseTags(port.IsUdp ? "udp" : null),
            ],
            Meta = new(settings.Meta.ToDictionary(), StringComparer.Ordinal)
            {
                [ServiceMark.Key] = ServiceMark.For(container, check, _machine.Owner).ToString(),
            },
            Check = check,
            Container = container.ShortId,
        };
    }

    /// <summary>Empty for the node's address; null if the port cannot be reached.</summary>
    private string? ChooseAddress(Container container, ContainerPort port, PortSettings settings)
    {
        // A published port is registered with its number on the host, which needs an address of the host.
        if (SharesNetwork(container) && (port.HostPort is null || _options.IsInternal))
        {
            return FindLender(container) is { } lender ? FindOwnAddress(lender, settings) : null;
        }

        if (container.Labels.GetValueOrDefault(_options.AddressLabel) is { Length: > 0 } label)
        {
            return label.Split('/')[0];
        }

        if (_options.IsInternal)
        {
            return FindOwnAddress(container, settings);
        }

        if (port.IsDirect && FindOwnAddress(container, settings) is null)
        {
            return null;
        }

        if (_options.Address.Length > 0)
        {
            return _options.Address;
        }

        if (port.IsDirect)
        {
            return FindOwnAddress(container, settings);
        }

        if (port.HostAddress.Length > 0)
        {
            return port.HostAddress;
        }

        return _hostAddress;
    }

    private string? FindOwnAddress(Container container, PortSettings settings) =>
        container.NetworkMode == "host"
            ? (_options.Address.Length > 0 ? _options.Address : _hostAddress)
            : container
                .Addresses.OrderBy(it => it.Network != settings["network"])
                .ThenBy(it => it.Network != _options.Network)
                .Select(static it => it.Address)
                .FirstOrDefault();
}
