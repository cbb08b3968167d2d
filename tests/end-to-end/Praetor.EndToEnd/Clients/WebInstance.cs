using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>
/// An instance of the service <c>web</c>: a real web server whose page is its name, and which the agent checks.
/// </summary>
internal sealed class WebInstance : IAsyncDisposable
{
    private readonly AgentProcess _agent;
    private readonly string _name;
    private readonly Program _server;

    private WebInstance(AgentProcess agent, string name, Program server) =>
        (_agent, _name, _server) = (agent, name, server);

    public static async Task<WebInstance> StartAsync(AgentProcess agent, string name)
    {
        var directory = Directory.CreateDirectory(Path.Combine(agent.DirectoryPath, name)).FullName;
        await File.WriteAllTextAsync(Path.Combine(directory, "index.html"), name);
        var port = Ports.Free();
        var instance = new WebInstance(agent, name, WebServer.Start(port, directory));
        await agent.PutAsync(
            "/v1/agent/service/register",
            $$"""
            {
              "Name": "web", "ID": "{{name}}", "Address": "127.0.0.1", "Port": {{port}},
              "Check": { "HTTP": "http://127.0.0.1:{{port}}/", "Interval": "1s" }
            }
            """
        );
        return instance;
    }

    public Task KillAsync() => _server.KillAsync();

    public Task DeregisterAsync() => _agent.PutAsync($"/v1/agent/service/deregister/{_name}", "");

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
