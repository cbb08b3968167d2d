// A service on Tomcat with the default settings for HTTP/2. It responds with the length of the request's body.
// Arguments: the port, and a directory for Tomcat's files.

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.catalina.startup.Tomcat;
import org.apache.coyote.http2.Http2Protocol;

public class TomcatService extends HttpServlet {
    public static void main(String[] arguments) throws Exception {
        var server = new Tomcat();
        server.setPort(Integer.parseInt(arguments[0]));
        server.setBaseDir(arguments[1]);
        server.getConnector().setProperty("address", "127.0.0.1");
        server.getConnector().addUpgradeProtocol(new Http2Protocol());
        Tomcat.addServlet(server.addContext("", null), "length", new TomcatService()).addMapping("/*");
        server.start();
        server.getServer().await();
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var length = request.getInputStream().readAllBytes().length;
        response.setHeader("x-who", "tomcat");
        response.getOutputStream().print(length);
    }
}
