namespace Aspire.Hosting.ApplicationModel;

/// <summary>A development agent, which runs as a process beside the application's projects.</summary>
public sealed class PraetorResource(string name, string workingDirectory)
    : ExecutableResource(name, "dotnet", workingDirectory),
        IResourceWithConnectionString
{
    /// <summary>The HTTP API, which also serves the web UI at <c>/ui</c>.</summary>
    public EndpointReference HttpEndpoint => field ??= new(this, "http");

    /// <summary>
    /// The variable that <c>WithReference</c> sets. It is the one that the packages read, whatever the resource's name.
    /// </summary>
    public string ConnectionStringEnvironmentVariable => "ConnectionStrings__praetor";

    /// <summary>The address of the HTTP API.</summary>
    public ReferenceExpression ConnectionStringExpression =>
        ReferenceExpression.Create($"{HttpEndpoint.Property(EndpointProperty.Url)}");
}
