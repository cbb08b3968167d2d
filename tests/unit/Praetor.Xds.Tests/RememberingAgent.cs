using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests;

/// <summary>Renders derived nodes as a running agent does. Each rendering starts from the node's last state.</summary>
internal sealed class RememberingAgent
{
    private readonly Dictionary<NodeKey, NodeState> _states = [];

    public ResourceSet RenderProxy(ProxyRegistration proxy, GivenNodes servers) =>
        Assert.IsType<ResourceSet>(Render(new ProxyResources(proxy), servers).Value);

    public NodeState Render(NodeKey key, GivenNodes servers)
    {
        var rendered = new Dictionary<NodeKey, NodeState>();
        return Find(key);

        NodeState Find(NodeKey read)
        {
            if (!rendered.TryGetValue(read, out var state))
            {
                state =
                    read is IDerived
                        ? RenderContext.Render(
                            read,
                            GivenNodes.AgentSettings,
                            Find,
                            _states.GetValueOrDefault(read, new())
                        )
                        : servers.ResolveState(read);
                rendered[read] = _states[read] = state;
            }

            return state;
        }
    }
}
