namespace Aspire.Hosting.ApplicationModel;

/// <summary>A development agent, which runs as a process beside the application's projects.</summary>
public sealed class PraetorResource(string name, string workingDirectory)
    : ExecutableResource(name, "dotnet", workingDirectory),
        IResourceWithConnectionString
{
    /// <summary>The HTTP API, which also serves the console at <c>/ui</c>.</summary>
    public EndpointReference HttpEndpoint => field ??= new(this, "http");

    /// <summary>
    /// The address of the HTTP API. <c>Praetor.Hosting</c> reads the connection string with the name <c>praetor</c>.
    /// </summary>
    public ReferenceExpression ConnectionStringExpression =>
        ReferenceExpression.Create($"{HttpEndpoint.Property(EndpointProperty.Url)}");
}
