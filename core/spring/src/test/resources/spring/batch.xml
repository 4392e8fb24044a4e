<beans xmlns="http://www.springframework.org/schema/beans" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="http://www.springframework.org/schema/beans https://www.springframework.org/schema/beans/spring-beans.xsd">
  <bean id="batch" class="dev.confab.spring.CopiedValuesTest$Batch" init-method="open">
    <property name="maxSize" value="${batch.size:1}"/>
  </bean>
</beans>
