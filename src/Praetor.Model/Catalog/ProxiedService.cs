namespace Praetor.Model.Catalog;

/// <summary>Finds the service for which an instance accepts mesh traffic.</summary>
public static class ProxiedService
{
    extension(NodeService service)
    {
        /// <summary>The service for which this instance accepts mesh traffic, or null.</summary>
        public string? ProxiedName =>
            service.Kind == ServiceKinds.ConnectProxy ? service.Proxy.DestinationServiceName
            : service.Connect.Native ? service.Service
            : null;
    }
}
