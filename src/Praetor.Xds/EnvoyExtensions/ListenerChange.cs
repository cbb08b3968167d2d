using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Praetor.Foundation.Text;
using Praetor.Model.Extensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Applies an extension's change to each filter chain of the selected listeners.</summary>
/// <param name="draft">Gets the changed listeners.</param>
internal sealed class ListenerChange(ResourceDraft draft)
{
    /// <summary>Changes each HTTP filter chain. If null, these chains stay unchanged.</summary>
    public Action<HttpConnectionManager>? Http { get; init; }

    /// <summary>Changes each TCP filter chain. If null, these chains stay unchanged.</summary>
    public Action<FilterChain>? Tcp { get; init; }

    /// <summary>Adds an HTTP filter, which is made when the first chain needs it.</summary>
    public static Action<HttpConnectionManager> AddsHttp(
        ResourceDraft draft,
        string name,
        FilterPlace place,
        Func<IMessage> config
    )
    {
        var filter = new Lazy<HttpFilter>(() => ListenerStyle.CreateHttpFilter(name, config()));
        return manager =>
        {
            foreach (var filters in ListenerStyle.ListFilterLists(manager))
            {
                Insert(draft, filters, filter.Value, ChoosePosition([.. filters.Select(static it => it.Name)], place));
            }
        };
    }

    /// <summary>Adds a network filter, which is made when the first chain needs it.</summary>
    public static Action<FilterChain> AddsTcp(
        ResourceDraft draft,
        string name,
        FilterPlace place,
        Func<IMessage> config
    )
    {
        var filter = new Lazy<Filter>(() => ListenerStyle.CreateFilter(name, config()));
        return chain =>
            Insert(
                draft,
                chain.Filters,
                filter.Value,
                ChoosePosition([.. chain.Filters.Select(static it => it.Name)], place)
            );
    }

    /// <summary>Changes the sidecar's listeners for one direction. An empty direction means <c>inbound</c>.</summary>
    public void Apply(string direction) =>
        Apply(it => it.TrafficKey?.Direction == (direction.Length > 0 ? direction : TrafficKey.Inbound.Direction));

    public void Apply(Func<XdsResource, bool> selects)
    {
        foreach (var resource in draft.Before[ResourceType.Listener].Values.Where(selects))
        {
            try
            {
                draft.Change<Listener>(
                    resource,
                    listener => Change(listener, resource.TrafficKey == TrafficKey.Inbound)
                );
            }
            catch (RenderException fault)
            {
                throw new RenderException(
                    $"error patching listener filter chain {GoQuote.Quote(resource.Name)}: error patching filters: {fault.Message}",
                    fault
                );
            }
        }
    }

    private void Change(Listener listener, bool isPublic)
    {
        var chains = ListenerStyle
            .ListChains(listener)
            .Select(static it => (Chain: it, Manager: ListenerStyle.ManagerIn(it)))
            .ToList();
        var hasHttp = chains.Exists(static it => it.Manager is not null);
        foreach (var (chain, filter) in chains)
        {
            if (filter is not null && Http is not null)
            {
                var manager = filter.TypedConfig.Unpack<HttpConnectionManager>();
                Http(manager);
                filter.TypedConfig = Basics.Pack(manager);
            }
            else if (filter is null && !(isPublic && hasHttp && chain.TransportSocket is null))
            {
                // The permissive mTLS chain of an HTTP service is skipped, because its extensions expect HTTP.
                Tcp?.Invoke(chain);
            }
        }
    }

    private static void Insert<T>(ResourceDraft draft, RepeatedField<T> filters, T filter, int index)
        where T : IMessage
    {
        draft.Budget.Charge(filter.CalculateSize());
        filters.Insert(index, filter);
    }

    /// <summary>
    /// Chooses the position of a new filter. It must precede the terminal filter. It must also follow the intentions,
    /// because a service that the filter calls could otherwise respond to a client that the intentions deny.
    /// </summary>
    private static int ChoosePosition(List<string> names, FilterPlace place)
    {
        var (first, last) = (names.IndexOf(place.FilterName), names.LastIndexOf(place.FilterName));
        var wanted = place switch
        {
            { Location: "First" } => 0,
            { Location: "Last" } or { Location: "", FilterName: "" } => names.Count,
            _ when first < 0 => throw new RenderException($"there is no filter {GoQuote.Quote(place.FilterName)}"),
            { Location: "" or "BeforeFirstMatch" } => first,
            { Location: "AfterFirstMatch" } => first + 1,
            { Location: "BeforeLastMatch" } => last,
            { Location: "AfterLastMatch" } => last + 1,
            _ => throw new RenderException($"unknown InsertOptions.Location {GoQuote.Quote(place.Location)}"),
        };
        var intentions = names.FindLastIndex(static it => it.EndsWith(".rbac", StringComparison.Ordinal));
        return Math.Max(intentions + 1, Math.Min(wanted, names.Count - 1));
    }
}
